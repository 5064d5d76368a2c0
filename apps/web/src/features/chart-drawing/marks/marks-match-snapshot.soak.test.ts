// @vitest-environment node

import type { CompiledMachine } from "@sagascope/core/internal";
import { chartGraph, reachabilityOf } from "@sagascope/core/internal/charts";
import { describe, expect, it } from "vitest";
import { sized } from "../../../../../../packages/core/src/testing/fixtures/soak.ts";
import { stateStyle } from "../../../ui/state-table.ts";
import { marksOf } from "./marks-of.ts";
import { fixtureCharts } from "./testing/fixture-charts.ts";
import { machineOf, randomFrom, startWalk, type Walk } from "./testing/random-walk.ts";

const RUNS = sized(2_000, 10_000);
const STEPS_MAX = 12;
const TIMEOUT_MS = 600_000; // thousands of random walks are slow on a loaded machine

/**
 * The leaf states that the marks show as active. Final states have their own styles, so they are recognised by their
 * token.
 */
function drawnActive({ chart }: CompiledMachine, { history, last }: Walk): readonly string[] {
  const graph = chartGraph(chart);
  const marks = marksOf({
    graph,
    activeStates: last.states,
    reachability: reachabilityOf(chart, last.states),
    status: last.status,
    history,
  });
  const parents = new Set(graph.states.map(({ parent }) => parent));
  return graph.states
    .filter(({ path }) => path !== "" && !parents.has(path))
    .filter(({ path, kind }) => {
      const mark = marks.states[path]?.mark ?? "rest";
      return kind === "final"
        ? marks.tokens.includes(path) && mark !== "rest"
        : stateStyle(mark).token;
    })
    .map(({ path }) => path)
    .sort();
}

describe("states drawn as active", () => {
  it(`match the engine's snapshot in ${RUNS} random runs over all fixture charts`, {
    timeout: TIMEOUT_MS,
  }, () => {
    const random = randomFrom(42);
    const machines = fixtureCharts().map(({ name, chart }) => ({
      name,
      machine: machineOf(chart, random),
    }));
    const seen = new Set<string>();
    const withParallelStates = new Set<string>();
    const mismatches: string[] = [];
    for (let turn = 0, run = 0; run < RUNS; turn += 1) {
      const { name, machine } = machines[turn % machines.length] ?? unreachable();
      const walk = startWalk(machine);
      if (walk === undefined) continue;
      run += 1;
      const length = random(STEPS_MAX + 1);
      for (let at = 0; at < length && walk.step(random); at += 1);
      const states = walk.last.states.join(", ");
      const drawn = drawnActive(machine, walk).join(", ");
      seen.add(`${name}: ${states}`);
      if (walk.last.states.length > 1) withParallelStates.add(name);
      if (drawn !== states) mismatches.push(`${name}: drawn ${drawn}, is in ${states}`);
    }
    expect([...new Set(mismatches)]).toEqual([]);
    // Check that the walks visited enough states of the non-random charts, and enough parallel states.
    const written = machines.filter(({ name }) => !isRandom(name)).length;
    expect([...seen].filter((name) => !isRandom(name)).length).toBeGreaterThan(written * 4);
    expect(withParallelStates).toContain("parallel");
    expect(withParallelStates.size).toBeGreaterThan(10);
  });
});

function unreachable(): never {
  throw new Error("there are no fixture charts");
}

function isRandom(name: string): boolean {
  return name.startsWith("random ");
}
