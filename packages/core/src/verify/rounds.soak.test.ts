import { describe, expect, it } from "vitest";
import { defineProject } from "../projects/define-project.ts";
import type { MachineDefinition } from "../projects/project.ts";
import { defineSaga } from "../sagas/define-saga.ts";
import { RetryPolicy } from "../sagas/retry-policy.ts";
import { sagaBuilder } from "../sagas/saga-builder.ts";
import { cardOrder } from "../testing/fixtures/sagas/card-order.ts";
import { verifyProject } from "./verify-project.ts";

const invoke = async () => null;
const undone = { invoke, compensate: invoke };
const pivot = { invoke, pivot: true };

function verify(machine: MachineDefinition) {
  const project = defineProject({ name: "p", machines: [machine] });
  const [{ findings = [], states = 0, bounds, notes } = {}] = verifyProject(project, {
    statesMax: 3_000,
  });
  expect([bounds, notes]).toEqual([[], []]);
  const alarms = findings.filter(({ severity }) => severity !== "dead_letter");
  const ids = findings.map(({ severity, id }) => `${severity} ${id}`).sort();
  return { findings, states, ids, alarms };
}

describe("verify", () => {
  it("finds the same in an order with 2 and with 20 rounds, and nothing without a dead letter", () => {
    const [few, many] = [verify(cardOrder({ rounds: 2 })), verify(cardOrder({ rounds: 20 }))];
    expect(many.alarms).toEqual([]);
    expect(many.ids).toEqual(few.ids);
    expect(many.states).toBeLessThan(4 * few.states);
  }, 120_000);

  it("finds the same with defineSaga as with a sagaBuilder saga that retries in its chart", () => {
    const options = {
      unrecognizedErrors: "unknown",
      pauseOn: "programming-error",
      defaults: {
        retry: new RetryPolicy({ maxAttempts: 5, baseMs: 500 }),
        compensateRetry: new RetryPolicy({ maxAttempts: 10, baseMs: 1_000 }),
      },
    } as const;
    const [defined, built] = [defineSaga("o"), sagaBuilder("o", options)].map((saga) =>
      verify(saga.step("a", undone).step("b", undone).step("c", pivot).machine()),
    );
    expect(defined?.alarms).toEqual([]);
    expect(defined?.ids).toEqual(built?.ids);
  });

  it("finds an irreversible step before the last refused round", () => {
    const saga = defineSaga("o")
      .step("mail", { invoke })
      .step("charge", { ...undone, rounds: 3 });
    const { alarms } = verify(saga.machine());
    expect(alarms).toMatchObject([{ severity: "silent", id: "effect_left:mail" }]);
    const calls = alarms[0]?.path.filter(({ name }) => name === "charge");
    expect(calls).toHaveLength(3);
  });

  it("finds a fallback payment that is never refunded, and passes one that is", () => {
    const alarmsOf = (invoice: { readonly invoke: typeof invoke }) =>
      verify(
        defineSaga("o")
          .step("card", { ...undone, continueOn: "refusal" })
          .step("invoice", { ...invoice, when: ({ context }) => !("card" in context.results) })
          .step("ship", pivot)
          .machine(),
      ).alarms;
    expect(alarmsOf({ invoke })).toMatchObject([{ severity: "silent", id: "effect_left:invoice" }]);
    expect(alarmsOf(undone)).toEqual([]);
  });

  it.each([{}, { event: "NEW_CARD", onTimeout: "continue" } as const])(
    "follows the timer into each round, and finds only what the last refusal leaves: %o",
    (form) => {
      const charge = { ...undone, rounds: 3, between: { ...form, timeoutMs: 86_400_000 } };
      const alarmsAfter = (first: { readonly invoke: typeof invoke }) =>
        verify(defineSaga("o").step("first", first).step("charge", charge).machine()).alarms;
      expect(alarmsAfter(undone)).toEqual([]);
      const alarms = alarmsAfter({ invoke });
      expect(alarms).toMatchObject([{ severity: "silent", id: "effect_left:first" }]);
      expect(alarms[0]?.path.filter(({ name }) => name === "charge")).toHaveLength(3);
    },
  );

  it("warns of a wait between rounds without a timeout, and advises only options that fit", () => {
    const saga = defineSaga("o")
      .step("reserve", undone)
      .step("charge", { ...undone, rounds: 3, between: { event: "NEW_CARD" } });
    const { alarms, findings } = verify(saga.machine());
    expect(alarms).toMatchObject([{ fix: expect.stringContaining("'between.timeoutMs'") }]);
    const ofCharge = findings.filter(({ id }) => id === "effect_left:charge");
    expect(ofCharge.map(({ fix }) => fix).join()).not.toContain("compensateOnFailure");
  });
});
