import { expect, it } from "vitest";
import { readableLog } from "./readable-log.ts";

it("prints the local time, the message, the fields and the stack, without control characters", () => {
  const time = new Date(2027, 0, 1, 9, 5, 7).toISOString();
  const fields = { subject: "order-1", errorStack: "Error: no\u001b[2J\n at charge" };
  expect(readableLog(JSON.stringify({ ...fields, time, level: "warn", message: "failed" }))).toBe(
    '09:05:07 warn  failed subject="order-1"\n  Error: no [2J\n   at charge',
  );
});

it.each(["charging", '{"total":5}', "null"])("leaves the project's own output %s", (line) => {
  expect(readableLog(line)).toBe(line);
});
