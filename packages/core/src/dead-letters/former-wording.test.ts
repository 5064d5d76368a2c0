import { expect, it } from "vitest";
import { CallKillsWorkerError, CallTimeoutError } from "../effects/errors.ts";
import { DeadlyEventError } from "../feeds/errors.ts";
import { unconfirmedBecause } from "../planner/saga/unknown-outcome-letter.ts";
import type { CauseRule } from "../projects/cause-rule.ts";
import { createMemoryDatabase } from "../stores/memory/memory-database.ts";
import { workerDied } from "../stores/memory/worker-died.ts";
import { causeOf } from "./cause.ts";
import { formerWording } from "./former-wording.ts";

const fingerprintOf = (message: string, rule?: CauseRule): string =>
  causeOf(
    {
      consumer: "order",
      reason: "dead_letter_state",
      eventType: "pay",
      error: { name: "Error", message },
    },
    rule,
  ).fingerprint;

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

it.each([
  [
    new CallKillsWorkerError("pay", 7).message,
    "service 'pay' crashed its worker: 7 workers died while calling it, the last ones in isolation",
  ],
  [
    workerDied(createMemoryDatabase(), "call", 1).message,
    "the worker crashed while processing this call in isolation",
  ],
  [
    new DeadlyEventError("7").message,
    "feed: the event at position 7 crashes workers, even when delivered in isolation",
  ],
  [
    `step 'pay' may have taken effect: ${unconfirmedBecause({ errors: [], deaths: 1 })}`,
    "step 'pay' may have taken effect: a worker crashed during the call",
  ],
  [
    "3 workers crashed or blocked their event loop past the lease while firing this timer in isolation",
    "3 workers crashed while firing this timer in isolation",
  ],
  [
    "every attempt crashed the worker or blocked its event loop past the lease",
    "every attempt crashed the worker",
  ],
])(
  "%j names both causes, stays in the group of 0.9.0, and matches a cause rule for any of its wordings",
  (current, previous) => {
    expect(current).toMatch(/crash.* or block.* event loop/);
    expect(fingerprintOf(current)).toBe(fingerprintOf(previous));
    for (const text of [current, previous, formerWording(previous)]) {
      const rule: CauseRule = ({ error }) =>
        error?.message === text ? { key: "mine" } : undefined;
      expect(fingerprintOf(current, rule), text).toBe(fingerprintOf("", () => ({ key: "mine" })));
    }
  },
);
