import { expect, it } from "vitest";
import { suggestionText } from "./request-text.ts";

it("asks for a payload only if the event carries a step's result", () => {
  const request = {
    kind: "instance",
    target: { machineId: "order", subject: "o-1" },
    action: { kind: "send", event: "APPROVE" },
  } as const;
  const command = "sagascope instances send order/o-1 APPROVE";
  expect(suggestionText({ kind: "send", request })).toBe(command);
  expect(suggestionText({ kind: "send-reply", request, needsResult: true })).toBe(
    `${command} --payload JSON`,
  );
});

it("names the entry and state that an action was offered for, before any comment", () => {
  const seen = { entry: "order/Ada's order/charge/1", state: "unknown.0a1b2c3d" };
  const request = { kind: "replay", target: { letterId: "L1", seen } } as const;
  expect(suggestionText({ kind: "replay", request, onlyIf: "took-effect" })).toBe(
    "sagascope dlq replay L1 --if-entry 'order/Ada'\\''s order/charge/1' --if-state unknown.0a1b2c3d  # if it took effect",
  );
});
