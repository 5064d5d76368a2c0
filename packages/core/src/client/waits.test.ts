import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { StoreUnavailableError } from "../kernel/errors.ts";
import { StoreClosedError } from "../kernel/store-closed.ts";
import type { ResultOptions } from "./client.ts";
import { createStoreClient } from "./store-client.ts";
import { waitForStep } from "./waits.ts";

const KEY = { machineId: "order", subject: "o-1" };
const OUTAGE = new StoreUnavailableError("read ledger");
const error = { step: "charge", reason: "error", message: "declined" };
const context = { input: {}, results: {}, compensated: [], error };
const instance = {
  status: "done",
  phase: "compensated",
  states: ["failed"],
  snapshot: { context },
};

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

describe.each([
  ["result", { reason: "failed" }],
  ["step", { status: "failed" }],
])("%s, if the ledger of a failed saga cannot be read,", (method, failed) => {
  function start(failure: Error, { signal }: ResultOptions = {}) {
    const readLedger = vi.fn().mockRejectedValue(failure);
    const store = { readLedger, requireMachine: async () => undefined } as never;
    const settling = { wait: async () => ({ instance }) } as never;
    const options = { timeoutMs: 10_000, signal: signal ?? new AbortController().signal };
    const wait: Promise<unknown> =
      method === "result"
        ? createStoreClient(store, settling).result(KEY.machineId, KEY.subject, options)
        : waitForStep(store, settling, KEY, "charge", options);
    return { readLedger, outcome: wait.catch((thrown) => thrown) };
  }

  it("reports the saga's failure once the database is back", async () => {
    const { readLedger, outcome } = start(OUTAGE);
    await vi.advanceTimersByTimeAsync(5_000);
    readLedger.mockResolvedValue({ ledger: [] });
    await vi.advanceTimersByTimeAsync(1_000);
    expect(await outcome).toMatchObject(failed);
  });

  it("reports an outage that outlasts the timeout", async () => {
    const { outcome } = start(OUTAGE);
    await vi.advanceTimersByTimeAsync(10_000);
    expect(await outcome).toBe(OUTAGE);
  });

  it("stops when its signal is aborted", async () => {
    const controller = new AbortController();
    const { outcome } = start(OUTAGE, controller);
    await vi.advanceTimersByTimeAsync(1_500);
    controller.abort("gone");
    expect(await outcome).toBe("gone");
  });

  it.each([new StoreClosedError("read ledger"), new TypeError("a bug")])(
    "does not retry a $name",
    async (failure) => expect(await start(failure).outcome).toBe(failure),
  );
});
