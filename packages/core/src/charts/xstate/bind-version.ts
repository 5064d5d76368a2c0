import { createMachine } from "xstate";
import type { Chart } from "../chart.ts";
import { InvalidChartError } from "../errors.ts";
import { structureHashOf } from "../structure-hash.ts";
import { derivedFactsOf } from "./derived-facts.ts";
import { loadMachine } from "./load-machine.ts";
import type { LoadedMachine } from "./loaded-machine.ts";

/**
 * The machine that may run a stored chart. Inline code is known only by its place, so it runs only a chart with the same version
 * and structure. A chart whose code all has names is rebuilt, and runs on the current implementations as a JSON chart does.
 *
 * @throws {InvalidChartError} if this code could bind an instance of that chart to a different function
 */
export function bindVersion(chart: Chart, current: LoadedMachine): LoadedMachine {
  const bound = bindStructure(chart, current);
  refuseMissingActors(chart, current.chart);
  refuseMovedActors(chart, current.chart);
  return bound;
}

function bindStructure(chart: Chart, current: LoadedMachine): LoadedMachine {
  if (bindingOf(chart) === bindingOf(current.chart)) return current;
  const facts = derivedFactsOf(chart);
  if (facts === undefined)
    throw refusal(chart, "it is a JSON chart, and this code is an XState machine");
  if (facts.hasInlineCode) throw refusal(chart, "its inline code belongs to that version only");
  const machine = createMachine(chart as never, current.original.implementations as never);
  const rebuilt = loadMachine(machine, { id: chart.id, classes: current.classes });
  const children = derivedFactsOf(rebuilt.chart)?.children ?? {};
  for (const [name, child] of Object.entries(facts.children)) {
    const now = children[name];
    if (now === undefined || bindingOf(now) !== bindingOf(child)) {
      throw refusal(chart, `its child machine '${name}' has changed`);
    }
  }
  return rebuilt;
}

/** An instance may have spawned any actor of its version. */
function refuseMissingActors(stored: Chart, current: Chart): void {
  const now = derivedFactsOf(current)?.actors ?? [];
  const missing = derivedFactsOf(stored)?.actors.find((name) => !now.includes(name));
  if (missing !== undefined) throw refusal(stored, `its actor '${missing}' has no implementation`);
}

/** Reordering inline actors leaves the structure as it was, yet a pending call would run the function that took its place. */
function refuseMovedActors(stored: Chart, current: Chart): void {
  const before = derivedFactsOf(stored)?.inlineSources ?? {};
  const now = derivedFactsOf(current)?.inlineSources ?? {};
  for (const [name, hash] of Object.entries(before)) {
    if (now[name] === hash) continue;
    const place = Object.keys(now).find((other) => now[other] === hash && before[other] !== hash);
    if (place !== undefined) throw refusal(stored, `its actor '${name}' has moved to '${place}'`);
  }
}

function bindingOf(chart: Chart): string {
  const facts = derivedFactsOf(chart);
  const children = Object.entries(facts?.children ?? {})
    .map(([name, child]) => `${name} ${bindingOf(child)}`)
    .sort();
  return JSON.stringify([facts !== undefined, chart.version, structureHashOf(chart), children]);
}

function refusal({ id }: Chart, problem: string): InvalidChartError {
  return new InvalidChartError(id, [{ path: "", problem }]);
}
