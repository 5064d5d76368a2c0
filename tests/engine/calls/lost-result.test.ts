import { describe, expect, it } from "vitest";
import type { SagaBuilder } from "../../../packages/core/src/sagas/builder-types.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { createBank } from "../children/family-shop.ts";
import { startIncident } from "../repairs/incident-shop.ts";

const target = { machineId: "order", subject: "o-1" };

describe.each(["the next transition fails", "its result cannot be stored"])(
  "a charge that has succeeded, although %s,",
  (bug) => {
    async function stopAfterCharge(options: object = {}, isAfterPivot = false) {
      const bank = createBank();
      let broken: string | undefined = bug;
      const { invoke, compensate } = bank.step("charge");
      const saga: SagaBuilder = defineSaga("order");
      if (isAfterPivot) saga.step("ship", { invoke: bank.step("ship").invoke, pivot: true });
      saga.step("charge", {
        invoke: async (call) => ({
          ...(await invoke(call)),
          fee: broken === "its result cannot be stored" ? Number.NaN : 0,
        }),
        ...(!isAfterPivot && { compensate }),
        ...options,
      });
      saga.sleep("cool", { until: () => (broken ? (undefined as never) : 0) });
      const shop = await startIncident(bank, [saga.machine()]);
      broken = undefined;
      const act = (kind: "resume" | "skip", fields: object = {}) =>
        shop.run({ kind, request: { kind: "instance", target, action: { kind, ...fields } } });
      return { ...shop, bank, act };
    }

    it("cannot be answered as having had no effect after its repeat was refused", async () => {
      const { bank, act, advice, run, summary } = await stopAfterCharge();
      bank.faults.set("charge", "refused");
      await act("resume");
      const resolve = advice("resolve");
      expect.soft(resolve.answers).toEqual(["kept", "undone"]);
      expect((await run(resolve, { answer: "no-effect" })).refusals).toEqual([
        expect.stringContaining("has reported that step 'charge' succeeded"),
      ]);

      bank.faults.clear();
      await run(resolve, { answer: "kept" });
      await run({
        kind: "restart",
        request: { kind: "instance", target, action: { kind: "restart" } },
      });
      expect(await summary()).toMatchObject({ state: "completed", entries: ["charge: applied"] });
      expect(bank.books()).toEqual(["charge"]);
    });

    it("is refunded by a replay after its repeat was refused", async () => {
      const { bank, act, run, summary } = await stopAfterCharge();
      bank.faults.set("charge", "refused");
      await act("resume");
      await run("replay");
      expect(await summary()).toMatchObject({ state: "failed", entries: ["charge: undone"] });
      expect(bank.books()).toEqual([]);
    });

    it.each([
      ["sent again with an expired key", "resume", { keyLifetimeMs: 1_800_000 }, false],
      ["passed over after the pivot", "skip", {}, true],
    ] as const)("cannot be %s, and takes its result", async (_, kind, options, isAfterPivot) => {
      const { act, diagnose, summary } = await stopAfterCharge(options, isAfterPivot);
      expect.soft(diagnose().causes[0]?.actions.filter((one) => one.isKeyExpired)).toEqual([]);
      expect((await act(kind, { answer: "no-effect" })).refusals).toEqual([
        expect.stringContaining("'charge' succeeded"),
      ]);
      await act("skip", { output: { id: "charge" } });
      expect(await summary()).toMatchObject({ state: "completed", letters: 0 });
    });

    it("is not sent again with an expired key if its lookup finds nothing", async () => {
      let charges = 0;
      const { act, summary } = await stopAfterCharge({
        invoke: async () => ({ id: ++charges, fee: bug.includes("stored") ? Number.NaN : 0 }),
        lookup: async () => ({ found: "nothing" }),
        keyLifetimeMs: 1_800_000,
      });
      const { warnings } = await act("resume");
      expect(charges).toBe(1);
      expect(warnings).toContainEqual(expect.stringContaining("effect: unless the lookup finds"));
      expect(await summary()).toMatchObject({ state: { steps: "charge" }, letters: 1 });
    });
  },
);
