import { expect, it } from "vitest";
import type { Worded } from "./diagnosis-text.ts";
import { leadOf, outlineOf } from "./lead-text.ts";

const order = { machineId: "order", subject: "order-4", isStarted: true, states: ["paying"] };
const payout = { ...order, machineId: "payout", subject: "payout-9", steps: ["charge"] };

const paused = (error: string, more?: Partial<Worded>): Worded => ({
  status: "blocked",
  links: [],
  at: payout,
  problem: {
    kind: "stopped",
    step: "charge",
    call: { ref: "charge", src: "charge" },
    letterId: "l-1",
    attempts: 2,
    error,
    isPaused: true,
    isInDoubt: true,
  },
  ...more,
});

it.each([
  ["bank answered 503", "bank answered 503"],
  ["Your card was declined. Call your bank.", "Your card was declined. Call your bank"],
  ["Request failed. Bank said: account frozen", "Request failed. Bank said: account frozen"],
  [`Request failed. ${"x".repeat(70)}`, "Request failed…"],
  ["no route to 10.0.0.7\n    at connect", "no route to 10.0.0.7…"],
  ["very ".repeat(100), `${"very ".repeat(14).trim()}…`],
])("keeps the lead short, and marks a cut, for the error %j", (error, shown) => {
  expect(leadOf(paused(error))).toBe(`Paused at charge: ${shown} (2 attempts).`);
  const { notes } = outlineOf(paused(error));
  if (shown.endsWith("…")) expect(notes).toContain(error);
  else expect(notes).toBe("The step may have taken effect.");
});

it("names NonRetryableError below the lead of a step that has paused on an unmarked refusal", () => {
  const cause = paused("card declined");
  const { notes } = outlineOf({ ...cause, problem: { ...cause.problem, isUnmarkedRefusal: true } });
  expect(notes).toMatch(/^The step may have taken effect\. .*throws NonRetryableError\.$/);
});

it("outlines a chain from the order down, and mentions a late event last", () => {
  const { lead, detail, hops, notes } = outlineOf(
    paused("bank answered 503", {
      links: [{ kind: "awaits-event", at: order, event: "payout.sent" }],
      lateEvents: [
        {
          ...order,
          event: "CANCEL",
          reason: "too_late",
          why: "the cancellation came too late",
          letterId: "l-2",
        },
      ],
    }),
  );
  expect(lead).toBe("payout-9 is paused at charge: bank answered 503 (2 attempts).");
  expect(hops).toMatchObject([
    { at: order, name: "order", text: "order is waiting for payout.sent from payout." },
    { at: payout, name: "payout-9", text: "payout-9 has stopped at step charge." },
  ]);
  expect(detail).toBe("The step may have taken effect.");
  expect(notes).toBe("order-4 has an open dead letter for CANCEL: the cancellation came too late.");
});

it.each([
  ["maintenance", "maintenance", ""],
  ["Bank & Co.", "Bank & Co", ""],
  ["maintenance\nticket 7", "maintenance…", " Reason: maintenance\nticket 7."],
])("states a pause once, with the reason %j", (reason, shown, rest) => {
  const waitingFor = { kind: "pause", service: "payout/charge", pausedBy: "ada", reason } as const;
  const retry = {
    step: "charge",
    isCompensation: false,
    isExhausted: false,
    error: "not sent yet",
  };
  const problem = { kind: "retries", retries: [{ ...retry, attempt: 1, waitingFor }] } as const;
  expect(outlineOf({ status: "retrying", links: [], at: payout, problem })).toMatchObject({
    lead: `Waiting for payout › charge, which ada has paused (${shown}).`,
    notes: `The pause lasts until an operator resumes the service.${rest}`,
  });
});
