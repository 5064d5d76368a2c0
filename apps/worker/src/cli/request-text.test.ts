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
