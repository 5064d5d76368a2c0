import { expect, it } from "vitest";
import type { ErrorRecord } from "../dead-letters/letter.ts";
import { withError } from "./next-attempt.ts";

const timeout = (attempt: number): ErrorRecord => ({
  name: "TimeoutError",
  message: "no reply",
  at: new Date(attempt * 1_000).toISOString(),
  attempt,
  outcomeUnknown: true,
});

it.each<Partial<ErrorRecord>>([
  { isAfterSuccess: true },
  { fields: { machineId: "order", event: "done.invoke.charge" } },
  { code: "UNSTORABLE_RESULT" },
])("keeps the proof %j that a call succeeded, however often its replay times out", (proof) => {
  const success = { ...timeout(1), ...proof };
  const replay = Array.from({ length: 150 }, (_, at) => timeout(at + 1));
  const errors = replay.reduce(withError, [success]);
  expect(errors).toHaveLength(100);
  expect(errors[0]).toBe(success);
});
