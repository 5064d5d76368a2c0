import { describe, expect, it } from "vitest";
import { isAfterSuccess } from "../../../packages/core/src/dead-letters/error-fields.ts";
import type { SagaBuilder } from "../../../packages/core/src/sagas/builder-types.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { readLedger } from "../../../packages/core/src/stores/memory/lanes/read-ledger.ts";
import { diagnoseInMemory } from "../../../packages/core/src/testing/fixtures/operations/diagnose-in-memory.ts";
import { createProviders, refusal, startOrder } from "../sagas/forward-shop.ts";

type Builder = "sagaBuilder" | "defineSaga";

/** Reserve and charge, and then stop because the sleep's function throws. */
async function stopAfterCharge(
  builder: Builder,
  thrown: Error,
  isPivot: boolean,
  redactKeys: string[] = [],
) {
  const shop = createProviders();
  const code = { isFixed: false, isRefused: false };
  const charge = shop.undoable("charge");
  const invoke: typeof charge.invoke = (args) =>
    code.isRefused ? Promise.reject(refusal) : charge.invoke(args);
  const saga: SagaBuilder = builder === "defineSaga" ? defineSaga("order") : sagaBuilder("order");
  saga.step("reserve", shop.undoable("reserve"));
  saga.step("charge", isPivot ? { invoke, pivot: true } : charge);
  saga.sleep("cool", {
    until() {
      if (code.isFixed) return 0;
      throw thrown;
    },
  });
  const order = await startOrder([{ ...saga.machine(), redactKeys }]);
  await order.after();
  const cause = () => diagnoseInMemory(order.engine.database, "o-1").diagnosis?.causes[0];
  return { ...order, shop, code, cause };
}

describe.each<[string, Builder, Error]>([
  ["a bug, with sagaBuilder", "sagaBuilder", new TypeError("no date")],
  ["a bug", "defineSaga", new TypeError("no date")],
  ["an error that looks like a refusal", "defineSaga", refusal],
])("a call that succeeded, before a transition threw %s", (_, builder, thrown) => {
  it("is not diagnosed as failed, and takes effect once after a resume", async () => {
    const { cause, code, operate, after, shop } = await stopAfterCharge(builder, thrown, false);
    expect.soft(cause()?.text).toContain("charge succeeded, but the transition after it failed");
    code.isFixed = true;
    await operate({ kind: "resume" });
    expect(await after()).toMatchObject({ state: "completed", letters: [] });
    expect(shop.books().toSorted()).toEqual(["charge", "reserve"]);
  });

  it("is not left in effect silently if the saga is undone", async () => {
    const { operate, replay, after, shop } = await stopAfterCharge(builder, thrown, false);
    await operate({ kind: "compensate" });
    if (builder === "defineSaga") {
      // The charge is not sent again, and its refund has no result to work with.
      expect(await after()).toMatchObject({ state: "failed", letters: ["unknown_outcome"] });
      await replay();
    } else await operate({ kind: "resume" });
    expect(await after()).toMatchObject({ state: "failed", letters: [] });
    expect(shop.books()).toEqual([]);
  });

  it("stays in the ledger if the saga is terminated", async () => {
    const { operate, engine } = await stopAfterCharge(builder, thrown, false);
    await operate({ kind: "cancel" });
    const [read] = engine.database.instances.rows().map((row) => readLedger(engine.database, row));
    expect(read?.ledger.map(({ step, state }) => `${step} ${state}`)).toEqual([
      "reserve applied",
      "charge unknown",
    ]);
  });

  it("still counts as a successful pivot if its retry is refused", async () => {
    const { cause, code, operate, after, shop } = await stopAfterCharge(builder, thrown, true);
    code.isRefused = true;
    await operate({ kind: "resume" });
    expect(await after()).toMatchObject({ state: "steps.charge" });
    expect(cause()?.text).toContain("charge succeeded, but the retry after it failed");
    expect(shop.books().toSorted()).toEqual(["charge", "reserve"]);
  });

  it("stores its error's fields masked", async () => {
    const { engine } = await stopAfterCharge(builder, thrown, false, ["event"]);
    const [error] = engine.database.letters.rows().flatMap(({ errors }) => errors);
    expect(error).toMatchObject({ isAfterSuccess: true, fields: { event: "***" } });
  });

  it("is recognised without the flag, as 0.6 stores its error", async () => {
    const { engine } = await stopAfterCharge(builder, thrown, false);
    const [error] = engine.database.letters.rows().flatMap(({ errors }) => errors);
    expect(isAfterSuccess({ fields: error?.fields ?? {} })).toBe(true);
  });

  it.each([[[]], [["event"]]])(
    "cannot be abandoned if it is the pivot, with the keys %j redacted",
    async (keys) => {
      const { cause, operate, after, shop } = await stopAfterCharge(builder, thrown, true, keys);
      expect.soft(cause()?.actions.map(({ kind }) => kind)).toEqual(["resume", "skip"]);
      expect.soft(cause()?.text).not.toContain("abandon");
      await operate({ kind: "compensate", abandonPivot: true, answer: "no-effect" });
      expect(await after()).toMatchObject({ state: "steps.charge" });
      expect(shop.books().toSorted()).toEqual(["charge", "reserve"]);
    },
  );
});
