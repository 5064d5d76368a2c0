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

it("logDeadLetters counts each consumer and reason separately, and names only a shared event type", () => {
  const lines: unknown[] = [];
  const deadLetters = [
    { ...letter, reason: "unknown_event" },
    { ...letter, reason: "early_event", eventType: "PAID" },
    { ...letter, reason: "early_event", eventType: "SENT" },
    { ...letter, reason: "early_event", eventType: "PAID" },
    { ...letter, reason: "early_event", consumer: "order" },
  ];
  const onResult = logDeadLetters({ warn: (_message, fields) => lines.push(fields) });
  onResult({ kind: "committed", plan: { commit: { deadLetters } } } as unknown as BatchResult);
  expect(lines).toEqual([
    { count: 1, consumer: "loan", reason: "unknown_event", eventType: "REQUEST" },
    { count: 3, consumer: "loan", reason: "early_event" },
    { count: 1, consumer: "order", reason: "early_event", eventType: "REQUEST" },
  ]);
});
