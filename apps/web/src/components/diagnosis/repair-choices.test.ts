import type { DiagnosedCause } from "@sagascope/core/internal";
import { expect, it } from "vitest";
import { choicesOf } from "./repair-choices.ts";

it("offers no repair for a saga that only waits for an event", () => {
  const target = { machineId: "order", subject: "o-1" };
  const request = { kind: "instance", target, action: { kind: "send", event: "APPROVE" } };
  const cause = { problem: { kind: "awaits-event" }, actions: [{ kind: "send", request }] };
  expect(choicesOf(cause as unknown as DiagnosedCause)).toEqual([]);
});
