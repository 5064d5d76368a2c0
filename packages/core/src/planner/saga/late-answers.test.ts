import { expect, it } from "vitest";
import { LATE_COMPENSATION } from "../../dead-letters/saga-errors.ts";
import { judgeLateCompensation } from "./late-answers.ts";

it.each([
  [true, { evidence: { kind: "undone-twice" } }],
  [false, undefined],
])(
  "a second late refund, while a third is in doubt, is reported only if the dead letter is resolved (%s)",
  (isLetterResolved, judgement) => {
    const entry = {
      step: "charge",
      key: "order/o-1/charge/1",
      state: "unknown",
      attempts: 1,
      error: { name: LATE_COMPENSATION, message: "its service confirmed a compensation late" },
      compensation: {
        attempts: 1,
        error: { name: "PendingExpiredError", message: "not finished" },
      },
      deadLetterId: "letter-1",
    } as const;
    const circumstances = { wasSentAfterSuccess: false, isUndoneAbove: false, isLetterResolved };
    expect(judgeLateCompensation({ snapshot: {} } as never, entry, circumstances)).toEqual(
      judgement,
    );
  },
);
