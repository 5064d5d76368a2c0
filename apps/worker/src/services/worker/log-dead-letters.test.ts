import type { BatchResult } from "@sagascope/core";
import { expect, it, vi } from "vitest";
import { logDeadLetters } from "./log-dead-letters.ts";

const letter = {
  consumer: "loan",
  reason: "max_attempts",
  eventType: "REQUEST",
  subject: "secret",
};
const committed = (count: number) =>
  ({
    kind: "committed",
    plan: { commit: { deadLetters: Array(count).fill(letter) } },
  }) as unknown as BatchResult;

it("logDeadLetters logs the first dead letter immediately, and sums up those that follow in one line with their count", () => {
  vi.useFakeTimers();
  const lines: unknown[] = [];
  const onResult = logDeadLetters({ warn: (_message, fields) => lines.push(fields) });
  for (const count of [0, 1, 2, 3]) onResult(committed(count));
  expect(lines).toEqual([
    { count: 1, consumer: "loan", reason: "max_attempts", eventType: "REQUEST" },
  ]);
  vi.advanceTimersByTime(60_000);
  onResult(committed(1));
  expect(lines).toMatchObject([{ count: 1 }, { count: 5 }, { count: 1 }]);
  vi.useRealTimers();
});
