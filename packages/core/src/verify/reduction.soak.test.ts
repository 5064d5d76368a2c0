import { describe, expect, it } from "vitest";
import type { Project } from "../projects/define-project.ts";
import type { MachineDefinition } from "../projects/project.ts";
import type { SagaBuilder } from "../sagas/builder-types.ts";
import { sagaBuilder } from "../sagas/saga-builder.ts";
import { never, projectOf, twice, undoable } from "../testing/fixtures/sagas/seeded-sagas.ts";
import { finish } from "./pausable.ts";
import { verifyMachine } from "./verify-project.ts";

function verify(project: Project, isReduced: boolean) {
  const machine = project.machines[0] as MachineDefinition;
  const { findings, bounds, states } = finish(
    verifyMachine(project, machine, { statesMax: 100_000, isReduced }),
  );
  expect(bounds).toEqual([]);
  const found = findings.map(
    ({ id, severity, path }) => `${severity} ${id} in ${path.length} steps`,
  );
  return { states, found: found.sort() };
}

const when = ({ context }: { readonly context: { readonly input: unknown } }) =>
  Boolean(context.input);

const STEPS = {
  plain: { invoke: never },
  undoable,
  once: { invoke: never, compensate: never, timeoutMs: 1_000 },
  retried: { ...undoable, retry: twice, timeoutMs: 2_000 },
  newKeys: { invoke: never, retry: twice, keyPerAttempt: true },
  undoableNewKeys: { ...undoable, retry: twice, keyPerAttempt: true },
  onFailure: { ...undoable, compensateOnFailure: true as const },
  conditional: { invoke: never, when },
};
const { plain, once, retried, newKeys, undoableNewKeys, onFailure, conditional } = STEPS;

const saga = () => sagaBuilder("m");
const wait = { event: "A", rejectEvent: "B", timeoutMs: 1_000 };

describe("verify's reduced state-space search", () => {
  it.each<[string, SagaBuilder]>([
    ["three parallel steps", saga().parallel("all", { plain, once, onFailure })],
    ["parallel steps with retries", saga().parallel("all", { retried, newKeys })],
    [
      "parallel steps between others",
      saga().step("a", once).parallel("all", { undoableNewKeys, plain }).step("z", plain),
    ],
    [
      "steps with a new key for each attempt",
      saga()
        .step("a", undoableNewKeys)
        .step("b", { ...newKeys, timeoutMs: 1_000 })
        .step("c", undoableNewKeys),
    ],
    [
      "two parallel stages",
      saga().parallel("one", { once, plain }).parallel("two", { onFailure, conditional }),
    ],
    ["a wait after parallel steps", saga().parallel("all", { once, plain }).waitFor("w", wait)],
    [
      "waits that share an event",
      saga()
        .step("a", once)
        .waitFor("v", wait)
        .waitFor("w", { event: "A", compensate: never })
        .waitFor("x", { event: "C" }),
    ],
    [
      "conditions",
      saga()
        .step("a", { ...once, when })
        .waitFor("w", { ...wait, when })
        .parallel("all", { conditional, b: { ...undoable, when } }),
    ],
  ])(
    "gives the same findings and path lengths as the full search, in fewer states, for %s",
    (_title, builder) => {
      const project = projectOf(builder.machine());

      const [reduced, full] = [verify(project, true), verify(project, false)];

      expect(reduced.found).toEqual(full.found);
      expect(reduced.found).not.toEqual([]);
      expect(reduced.states).toBeLessThan(full.states);
    },
  );
});
