import { expect, it } from "vitest";
import { CallTimeoutError } from "../effects/errors.ts";
import { causeOf } from "./cause.ts";
import { formerWording } from "./former-wording.ts";

const fingerprintOf = (message: string): string =>
  causeOf({
    consumer: "order",
    reason: "dead_letter_state",
    eventType: "pay",
    error: { name: "Error", message },
  }).fingerprint;

it.each([
  [
    new CallTimeoutError("compensate_pay", 5).message,
    "service 'compensate_pay' did not answer within 5 ms",
  ],
  [
    new CallTimeoutError("forEach_compensate_pay", 5).message,
    "service 'forEach_compensate_pay' did not answer within 5 ms",
  ],
  [
    "2 of 3 items failed: undo pay[0]: closed; undo pay[2]: closed",
    "2 of 3 items failed: compensate_pay[0]: closed; compensate_pay[2]: closed",
  ],
])(
  "%j names no generated call, and stays in the group of its former wording",
  (current, former) => {
    expect(current).not.toMatch(/compensate_|forEach_/);
    expect(formerWording(current)).toBe(former);
    expect(fingerprintOf(current)).toBe(fingerprintOf(former));
  },
);
