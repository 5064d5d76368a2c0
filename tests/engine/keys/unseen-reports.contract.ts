import { expect, it, vi } from "vitest";
import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import type { LetterRequest } from "../../../packages/core/src/operations/commands/command-request.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { openShop } from "../pending/shop.ts";
import { CHARGE } from "../repairs/incident-shop.ts";
import type { Backend } from "../simulation/worker.ts";

const BY = { project: "shop", actor: "operator", reason: "checked", dryRun: false };
const SUCCEEDED = "step 'charge' succeeded after the saga had stopped waiting for it";

/** An order whose charge has timed out, and can still be answered. */
async function openIncident(backend: Backend, kind: "call" | "request" = "call") {
  let succeed = (_result: object): void => undefined;
  let meanwhile: (() => Promise<void>) | undefined;
  const invoke = () => new Promise<object>((resolve) => (succeed = resolve));
  const saga = sagaBuilder("order");
  const order =
    kind === "call"
      ? saga.step("charge", { invoke, compensate: async () => undefined, timeoutMs: 1_000 })
      : saga.request("charge", CHARGE);
  const storesOf: Backend["storesOf"] = (worker) => {
    const stores = backend.storesOf(worker);
    const commit: typeof stores.lanes.commit = async (commits) => {
      const cross = meanwhile;
      meanwhile = undefined;
      await cross?.();
      return stores.lanes.commit(commits);
    };
    return { ...stores, lanes: { ...stores.lanes, commit } };
  };
  // No round waits for the call.
  const sleepers = { count: () => Number.POSITIVE_INFINITY, onSleep: () => undefined };
  const shop = await openShop({ ...backend, storesOf, sleepers }, order.machine());
  await shop.start();
  await shop.pass(CHARGE.timeoutMs);
  const letterId = (await backend.openLetters())[0]?.id ?? "";
  const reader = { project: "shop", workerId: "reader", leaseMs: 0, effectLeaseMs: 0 };
  const { commands } = backend.storesOf(reader);
  return {
    ...shop,
    async succeedLate(): Promise<void> {
      succeed({});
      const isReported = async () =>
        expect(await commands.findLetter(letterId)).toMatchObject({ errorName: "LateSuccess" });
      await vi.waitFor(isReported, { timeout: 30_000 });
    },
    beforeCommit(cross: () => Promise<void>): void {
      meanwhile = cross;
    },
    /** Store a resolution. @returns a function that runs it, and returns its report */
    async resolve(fields: Partial<LetterRequest> = {}) {
      const target = { letterId, ...fields.target };
      const id = await backend.request({ ...BY, kind: "resolve", ...fields, target });
      return async () => {
        await shop.pass();
        return Object((await backend.findCommand(id))?.result);
      };
    },
    letterId,
  };
}

/** What a resolution that is not bound to a dry run does with a late report, in either store. */
export function unseenReportsContract(open: () => Promise<Backend>): void {
  const refused = { outcome: "refused", refusals: [expect.stringContaining(SUCCEEDED)] };

  it.each([{}, { answer: "undone" }, { force: true }] as const)(
    "refuses a resolution that was requested before the report (%o)",
    async (fields) => {
      const backend = await open();
      const { resolve, succeedLate, letters } = await openIncident(backend);
      const run = await resolve(fields);
      await backend.advance(1);
      await succeedLate();
      expect(await run()).toMatchObject(refused);
      expect(await letters()).toEqual(["unknown_outcome"]);
    },
  );

  it("refuses a resolution if the report lands between its plan and its commit", async () => {
    const { resolve, succeedLate, beforeCommit, letters } = await openIncident(await open());
    const run = await resolve();
    beforeCommit(succeedLate);
    expect(await run()).toMatchObject(refused);
    expect(await letters()).toEqual(["unknown_outcome"]);
  });

  it("closes an earlier report, and quotes it in a warning", async () => {
    const { resolve, succeedLate, letters } = await openIncident(await open());
    await succeedLate();
    const { outcome, warnings } = await (await resolve())();
    expect([outcome, await letters()]).toEqual(["processed", []]);
    expect(warnings).toContainEqual(expect.stringContaining(`closes a late report: ${SUCCEEDED}`));
  });

  it("warns in the dry run, and not again in the resolution that is bound to it", async () => {
    const { resolve, succeedLate, letterId } = await openIncident(await open());
    await succeedLate();
    const { seen, warnings } = await (await resolve({ dryRun: true }))();
    expect(String(warnings)).toContain("late report");
    const report = await (await resolve({ target: { letterId, seen } }))();
    expect(report.outcome).toBe("processed");
    expect(String(report.warnings)).not.toContain("late report");
  });

  it("takes a late refusal for a report, but not a timeout", async () => {
    const backend = await open();
    const { resolve, entry, pass } = await openIncident(backend, "request");
    const kept = await (await resolve({ answer: "kept" }))();
    expect(kept.outcome).toBe("processed");
    expect(String(kept.warnings)).not.toContain("late report");
    const extensions = { requestid: String((await entry())?.key) };
    const reply = { type: CHARGE.failure, subject: "o-1", source: "payments", data: {} };
    await backend.publish("shop.commands", [createEnvelope({ ...reply, extensions })]);
    await pass();
    expect((await (await resolve())()).warnings).toContain(
      "this closes a late report: step 'charge' was refused after an operator had settled it",
    );
  });
}
