// Each rule must catch its fault, even one that resembles an exempt case. These runs are written out here, not simulated.
import { expect, it } from "vitest";
import { HOUR_MS } from "../../sagas/forward-shop.ts";
import { type Charge, openBooks, type Request } from "./books.ts";
import { findViolations } from "./judge.ts";
import type { Act, Run, SeenLetter } from "./play.ts";

const ORDER = "o-1";
const FAILED_REFUND = { reason: "dead_letter_state", source: "state", eventType: "s0" } as const;
const TOO_LATE = { reason: "too_late", source: "envelope", eventType: "undo" } as const;

/** An order has paid for `s0` and `s1` and has completed. A story adds what happens an hour later. */
function begin(finality?: Request["finality"]) {
  let nowMs = 0;
  const books = openBooks(() => nowMs);
  const acts: Act[] = [];
  const send = (kind: Request["kind"], rank: number, rest: Partial<Request> = {}): void => {
    const [place, key] = [`s${rank}`, `key-${books.requests.length}`];
    const of = kind === "refund" ? { key: `key-${rank}`, findsByKey: true } : undefined;
    const request = { kind, order: ORDER, place, rank, key, cents: 100, of, ...rest };
    books.requests.push({ ...request, atMs: nowMs, hasFailed: false });
    books.apply(request);
  };
  send("charge", 0);
  send("charge", 1, { finality });
  nowMs = HOUR_MS;
  const story = {
    books,
    send,
    status: "cancelled",
    completedMs: 0,
    /** Open until the repair. */
    letter: undefined as Omit<SeenLetter, "id" | "order"> | undefined,
    wait(hours: number) {
      nowMs += hours * HOUR_MS;
    },
    act: (kind: Act["kind"], rest: Partial<Act> = {}) =>
      void acts.push({
        ...{ kind, order: ORDER, atMs: nowMs, by: "client", status: "completed", answer: "taken" },
        ...rest,
      }),
    refundBoth: () => [1, 0].map((rank) => send("refund", rank)),
    /** The names of the violated rules. */
    judge(): readonly string[] {
      const saga = { name: "saga", stages: [], declaresWindow: false, hasDefaultRetries: true };
      const letters = story.letter ? [{ ...story.letter, id: "1", order: ORDER }] : [];
      const rest = {
        unrefundedIds: books.unrefunded(ORDER).map(({ id }) => id),
        statuses: new Map([[ORDER, story.status]]),
      };
      const run: Run = {
        ...{ books, acts, letters, loggedErrors: [] },
        orders: [{ subject: ORDER, saga, cents: 100, faultRate: 0, moves: new Map([[0, []]]) }],
        completedMs: new Map([[ORDER, story.completedMs]]),
        beforeRepair: { ...rest, letters },
        afterRepair: { ...rest, letters: [] },
      };
      return [...new Set(findViolations(run).map((line) => `${line.split(":")[0]}`))];
    },
  };
  return story;
}

type Story = ReturnType<typeof begin>;

function undo(story: Story, rest?: Partial<Act>): void {
  story.act("undo", rest);
  story.refundBoth();
}

const STAYS = ["acceptedUndoLeavesNoEffect", "repairEndsEveryOrder"];
const RUNNING = { answer: "pending", status: "active" } as const;

it.for<[string, readonly string[], (story: Story) => void, Request["finality"]?]>([
  ["a correct undo", [], undo],
  [
    "a second refund",
    ["refundedTwice"],
    (story) => {
      undo(story);
      story.send("refund", 0);
    },
  ],
  [
    "a refund after one by hand",
    ["refundedTwice"],
    (story) => {
      story.books.refundByHand(story.books.charges[0] as Charge);
      undo(story);
    },
  ],
  [
    "a refund of another amount",
    ["refundMismatch"],
    (story) => {
      story.act("undo");
      story.send("refund", 1, { cents: 99 });
      story.send("refund", 0);
    },
  ],
  ["an undo without refunds", STAYS, (story) => story.act("undo")],
  [
    "a pending undo that a dead letter calls too late",
    [],
    (story) => {
      story.act("undo", RUNNING);
      Object.assign(story, { letter: TOO_LATE, status: "completed" });
    },
  ],
  [
    "a pending undo that is dropped",
    ["acceptedUndoLeavesNoEffect"],
    (story) => {
      story.act("undo", RUNNING);
      story.status = "completed";
    },
  ],
  [
    "a taken undo that a dead letter calls too late",
    ["acceptedUndoLeavesNoEffect", "onlyFaultsNeedAnOperator"],
    (story) => {
      story.act("undo");
      Object.assign(story, { letter: TOO_LATE, status: "completed" });
    },
  ],
  [
    "a dead letter without a fault",
    ["onlyFaultsNeedAnOperator"],
    (story) => {
      undo(story);
      story.letter = FAILED_REFUND;
    },
  ],
  [
    "refunds after a refused undo",
    ["everyRefundHasACause"],
    (story) => {
      story.wait(23);
      undo(story, { answer: "refused" });
    },
  ],
  [
    "refunds after a late cancellation",
    ["everyRefundHasACause"],
    (story) => {
      story.act("compensate");
      story.refundBoth();
    },
  ],
  [
    "a forced undo whose keys the bank has forgotten",
    [],
    (story) => {
      story.wait(30);
      undo(story, { by: "operator", isForced: true });
    },
  ],
  [
    "an undo after the window",
    ["acceptedUndoLeavesNoEffect", "undoIsAnsweredByTheRules"],
    (story) => {
      story.wait(30);
      undo(story);
    },
  ],
  [
    "a refusal within the window",
    ["undoIsAnsweredByTheRules"],
    (story) => {
      story.act("undo", { answer: "refused" });
      story.status = "completed";
    },
  ],
  [
    "an undo after the pivot",
    ["undoIsAnsweredByTheRules", "nothingIsRefundedAfterThePivot"],
    (story) => {
      story.act("undo");
      story.send("refund", 0);
    },
    "pivot",
  ],
  [
    "refunds in the order of the steps",
    ["undoRefundsInReverseAndReportsNoFailure"],
    (story) => {
      story.act("undo");
      for (const rank of [0, 1]) story.send("refund", rank);
    },
  ],
  [
    "onFailure after an undo",
    ["undoRefundsInReverseAndReportsNoFailure"],
    (story) => {
      undo(story);
      story.send("notice", 0);
    },
  ],
  [
    "a restart that charges a refunded step",
    [],
    (story) => {
      undo(story);
      story.act("restart");
      story.send("charge", 0);
      story.status = "completed";
    },
  ],
  [
    "a restart that charges a step which is in effect",
    ["nothingIsChargedTwice"],
    (story) => {
      story.act("restart");
      story.send("charge", 0);
      story.status = "completed";
    },
  ],
  [
    "a step that begins after a record",
    ["recordStopsTheSaga"],
    (story) => {
      story.act("record", { status: "active" });
      story.wait(1);
      story.send("charge", 2);
      Object.assign(story, { status: "completed", completedMs: 2 * HOUR_MS });
    },
  ],
])("%s violates %j", ([, rules, tell, finality]) => {
  const story = begin(finality);
  tell(story);
  expect(story.judge()).toEqual(rules);
});
