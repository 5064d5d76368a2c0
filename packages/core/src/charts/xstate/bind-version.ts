import { createMachine } from "xstate";
import { canonicalJson } from "../../kernel/canonical-json.ts";
import type { Chart, ChartState } from "../chart.ts";
import { InvalidChartError } from "../errors.ts";
import { structureHashOf } from "../structure-hash.ts";
import { derivedFactsOf } from "./derived-facts.ts";
import { withCurrentNames } from "./inline-names.ts";
import { loadMachine } from "./load-machine.ts";
import { type LoadedMachine, machinesOf } from "./loaded-machine.ts";
import { mapReferences } from "./map-references.ts";

/**
 * Select the machine that runs a stored chart. Inline code is identified only by its position, so a machine with inline
 * code may run only a chart with the same version and shape. A chart that uses only named code is rebuilt, and runs on
 * the current implementations as a JSON chart does.
 *
 * @param isCompatible - whether the code is declared compatible with this chart's version
 * @throws {InvalidChartError} if an instance of the stored chart could end up calling a different function than before
 */
export function bindVersion(
  chart: Chart,
  current: LoadedMachine,
  isCompatible = false,
): LoadedMachine {
  const isSameVersion = isCompatible || chart.version === current.chart.version;
  const isSame = isSameVersion && hasSameShape(chart, current.chart, current);
  const bound = isSame ? current : rebuild(chart, current);
  refuseMissingActors(chart, current.chart);
  refuseMovedActors(chart, current.chart);
  return bound;
}

/**
 * Whether two charts and their child machines have the same structure, apart from guard `params` and names that a minifier has changed.
 *
 * @param tree - the machine of `current`; undefined for a JSON chart
 */
export function hasSameShape(stored: Chart, current: Chart, tree?: LoadedMachine): boolean {
  if ((derivedFactsOf(stored) === undefined) !== (tree === undefined)) return false;
  if (tree === undefined) return shapeOf(stored) === shapeOf(current);
  const count = (chart: Chart) => Object.keys(derivedFactsOf(chart)?.children ?? {}).length;
  return fits(stored, tree) && count(stored) === count(current) && !findChangedChild(stored, tree);
}

function findChangedChild(stored: Chart, tree: LoadedMachine): string | undefined {
  const machines = machinesOf(tree);
  return Object.entries(derivedFactsOf(stored)?.children ?? {}).find(([name, child]) => {
    const now = machines.find((machine) => machine.name === name);
    return now === undefined || now.chart.version !== child.version || !fits(child, now);
  })?.[0];
}

function fits(stored: Chart, machine: LoadedMachine): boolean {
  const shape = shapeOf(machine.chart);
  return shapeOf(stored) === shape || shapeOf(withCurrentNames(stored, machine).chart) === shape;
}

function shapeOf(chart: Chart): string {
  return structureHashOf(mapReferences(chart, ({ type }) => ({ type })));
}

function rebuild(chart: Chart, current: LoadedMachine): LoadedMachine {
  const facts = derivedFactsOf(chart);
  if (facts === undefined)
    throw refusal(chart, "it is a JSON chart, and this code is an XState machine");
  if (facts.hasInlineCode) {
    const why = "its inline code belongs to that version only, because it is not named in setup()";
    throw refusal(chart, `${changeText(chart, current)}, and ${why}`);
  }
  const machine = createMachine(chart as never, current.original.implementations as never);
  const rebuilt = loadMachine(machine, { id: chart.id, classes: current.classes });
  const changed = findChangedChild(chart, rebuilt);
  if (changed !== undefined) throw refusal(chart, `its child machine '${changed}' has changed`);
  return rebuilt;
}

function changeText(stored: Chart, current: LoadedMachine): string {
  const [before, after] = [withCurrentNames(stored, current).chart, current.chart].map((chart) =>
    outlinesOf(mapReferences(chart, ({ type }) => ({ type }))),
  );
  const paths = [...(before?.keys() ?? []), ...(after?.keys() ?? [])];
  const path = paths.find((one) => before?.get(one) !== after?.get(one));
  if (path === "") return "the top level of the machine has changed";
  if (path !== undefined) {
    const verb = !before?.has(path) ? "been added" : after?.has(path) ? "changed" : "been removed";
    return `state '${path}' has ${verb}`;
  }
  const child = findChangedChild(stored, current);
  if (child !== undefined) return `child machine '${child}' has changed`;
  return stored.version === current.chart.version
    ? "its structure has changed"
    : "'version' has changed";
}

/** Each state's own definition, without its children, as canonical JSON by path. */
function outlinesOf(state: ChartState, path = ""): ReadonlyMap<string, string> {
  const { type, initial, on, after, always, entry, exit, invoke, states = {} } = state;
  const below = Object.entries(states).flatMap(([key, child]) => [
    ...outlinesOf(child, path === "" ? key : `${path}.${key}`),
  ]);
  const own = canonicalJson(
    JSON.parse(JSON.stringify({ type, initial, on, after, always, entry, exit, invoke })),
  );
  return new Map([[path, own], ...below]);
}

/**
 * Throw if the current chart lacks an actor of the stored chart, because an instance of the stored chart may have
 * spawned any of its actors.
 */
function refuseMissingActors(stored: Chart, current: Chart): void {
  const now = derivedFactsOf(current)?.actors ?? [];
  const missing = derivedFactsOf(stored)?.actors.find((name) => !now.includes(name));
  if (missing !== undefined) throw refusal(stored, `its actor '${missing}' has no implementation`);
}

/**
 * Throw if an inline actor has moved to another position. Reordering inline actors does not change the chart's
 * structure, but a pending call would run whichever function now has its position.
 */
function refuseMovedActors(stored: Chart, current: Chart): void {
  const before = derivedFactsOf(stored)?.inlineSources ?? {};
  const now = derivedFactsOf(current)?.inlineSources ?? {};
  for (const [name, hash] of Object.entries(before)) {
    if (now[name] === hash) continue;
    const place = Object.keys(now).find((other) => now[other] === hash && before[other] !== hash);
    if (place !== undefined) throw refusal(stored, `its actor '${name}' has moved to '${place}'`);
  }
}

function refusal({ id }: Chart, problem: string): InvalidChartError {
  return new InvalidChartError(id, [{ path: "", problem }]);
}
