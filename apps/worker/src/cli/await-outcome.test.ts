import { expect, it } from "vitest";
import { awaitAction } from "./await-outcome.ts";
import { CommandFailedError } from "./errors.ts";

const order = { machineId: "order", subject: "o-1" };
const report = { ...order, kind: "compensate", after: {}, effects: [], timers: [], checks: [] };

it.each([
  [undefined, "charge may have taken effect", "did not end cleanly"],
  ["refused", "the compensation of charge failed", "did not succeed"],
])("reports a cancellation with the error %s and '%s'", async (error, detail, ending) => {
  const result = { status: "failed", error, detail, paths: [[order]] };
  const waited = awaitAction(
    {
      client: { findRepairResult: async () => result } as never,
      deadline: 0,
      signal: new AbortController().signal,
    },
    { commandId: "c-1", report: report as never },
    { kind: "compensate" },
    {} as never,
  );
  await expect(waited).rejects.toBeInstanceOf(CommandFailedError);
  await expect(waited).rejects.toThrow(`the cancellation of order/o-1 ${ending}: ${detail}`);
});
