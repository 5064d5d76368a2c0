// Judges a run by the bank's books, the answers that callers received and the dead letters. It never reads a ledger.
import { type Books, type Charge, KEY_MEMORY_MS } from "./books.ts";
import type { Act, Rest, Run, SeenLetter } from "./play.ts";
import { DECLARED_WINDOW_MS, DEFAULT_WINDOW_MS, type Order, TURNS_MS } from "./scenario.ts";

/** The part of a run that concerns one order. */
interface Story extends Pick<Books, "charges" | "requests">, Pick<Run, "acts" | "letters"> {
  readonly order: Order;
  readonly run: Run;
  readonly completedMs: number;
  /** When an operator first and last made the saga run again, by a restart or a rewind. */
  readonly rerunsMs: readonly number[];
}

const RULES: readonly ((story: Story) => Iterable<string>)[] = [
  nothingIsChargedTwice,
  acceptedUndoLeavesNoEffect,
  everyRefundHasACause,
  undoIsAnsweredByTheRules,
  undoRefundsInReverseAndReportsNoFailure,
  nothingIsRefundedAfterThePivot,
  recordStopsTheSaga,
  onlyFaultsNeedAnOperator,
  repairEndsEveryOrder,
];

export function findViolations(run: Run): readonly string[] {
  const stories = run.orders.map((order) => storyOf(run, order));
  return [
    ...findWrongRefunds(run.books),
    ...stories.flatMap((story) =>
      RULES.flatMap((rule) =>
        [...rule(story)].map((what) => `${rule.name}: ${story.order.subject}, ${what}`),
      ),
    ),
    ...run.loggedErrors,
  ];
}

/** Require that nothing is refunded twice, and that each refund has the order, amount and id of its charge. */
export function* findWrongRefunds({ charges, requests }: Books): Iterable<string> {
  for (const { order, place, refunds } of charges)
    if (refunds.length > 1) yield `refundedTwice: ${order}, ${place} by ${refunds.join(" and ")}`;
  for (const { order, place, cents, key, of } of requests) {
    const named = charges.filter((charge) => charge.id === of?.id || charge.key === of?.key);
    const matches = (charge: Charge) =>
      charge.order === order && charge.place === place && charge.cents === cents;
    if (named.length > 1 || !named.every(matches) || (of?.id !== undefined && named.length === 0))
      yield `refundMismatch: ${order}, ${key} does not match its charge`;
  }
}

function storyOf(run: Run, order: Order): Story {
  const isOurs = (one: { readonly order: string }) => one.order === order.subject;
  const acts = run.acts.filter(isOurs);
  return {
    ...{ run, order, acts, letters: run.letters.filter(isOurs) },
    charges: run.books.charges.filter(isOurs),
    requests: run.books.requests.filter(isOurs),
    completedMs: run.completedMs.get(order.subject) ?? Infinity,
    rerunsMs: accepted(acts, "restart", "rewind").map(({ atMs }) => atMs),
  };
}

function accepted(acts: readonly Act[], ...kinds: readonly Act["kind"][]): readonly Act[] {
  return acts.filter(({ kind, answer }) => kinds.includes(kind) && answer !== "refused");
}

/** Whether a dead letter says that an undo or a cancellation came too late. */
function isLateRequest({ source, eventType }: SeenLetter): boolean {
  return source === "envelope" && !eventType.includes("PAID");
}

/**
 * Whether a dead letter reports a charge with an unknown outcome. A crash causes that if the bank declines the repeated charge,
 * or if the saga is cancelled before it repeats the charge.
 */
function isCrashedCall({ reason, eventType }: SeenLetter): boolean {
  return reason === "unknown_outcome" && eventType.startsWith("invoke.s");
}

function* nothingIsChargedTwice({ charges, rerunsMs }: Story): Iterable<string> {
  for (const [at, { place, atMs, finality }] of charges.entries()) {
    const earlier = charges.slice(0, at).findLast((one) => one.place === place);
    const isRerun = rerunsMs.some((ms) => ms <= atMs) && (earlier?.refunds.length || finality);
    if (earlier && !isRerun && !earlier.wasMissed) yield place;
  }
}

function* acceptedUndoLeavesNoEffect(story: Story): Iterable<string> {
  const { run, order, acts, charges, letters, rerunsMs } = story;
  const undos = accepted(acts, "undo").filter(({ atMs }) => rerunsMs.every((ms) => ms < atMs));
  const [first] = undos;
  if (first === undefined) return;
  const mayBeOverruled = ({ answer, by, status }: Act) =>
    answer === "pending" || (by === "operator" && status !== "completed");
  if (undos.every(mayBeOverruled) && letters.some(isLateRequest)) return;
  // A refund may miss its charge because the key has expired. That is a violation only if an unforced undo of a completed saga was
  // accepted when the key had already expired.
  const isMissExcused = ({ atMs }: Charge) =>
    first.status !== "completed" || first.isForced || first.atMs - atMs < KEY_MEMORY_MS;
  const left = ({ unrefundedIds }: Rest) =>
    charges.filter(
      (one) => unrefundedIds.includes(one.id) && !(one.wasMissed && isMissExcused(one)),
    );
  if (!run.beforeRepair.letters.some((letter) => letter.order === order.subject))
    for (const { place } of left(run.beforeRepair)) yield `${place} stays without a dead letter`;
  for (const { place } of left(run.afterRepair)) yield `${place} stays after the repair`;
}

/** Require a cause for every refund. In particular, a refused undo, a dry run and a late cancellation must cause no call. */
function* everyRefundHasACause(story: Story): Iterable<string> {
  const { acts, requests, letters, completedMs } = story;
  for (const { kind, place, atMs } of requests) {
    const before = acts.filter((act) => act.atMs <= atMs);
    const hasStopped =
      accepted(before, "compensate", "record").length > 0 ||
      letters.some(isCrashedCall) ||
      requests.some((one) => one.kind === "charge" && one.hasFailed && one.atMs <= atMs);
    const isCaused =
      accepted(before, "undo", "restart", "rewind").length > 0 ||
      (atMs <= completedMs && (hasStopped || kind === "charge"));
    if (!isCaused) yield `nobody asked for the ${kind} of ${place}`;
  }
}

function* undoIsAnsweredByTheRules(story: Story): Iterable<string> {
  const { order, acts, charges, completedMs, rerunsMs } = story;
  const windowMs = order.saga.declaresWindow ? DECLARED_WINDOW_MS : DEFAULT_WINDOW_MS;
  const startMs = TURNS_MS[Math.min(...order.moves.keys())] ?? 0;
  const blocker = charges.find(({ finality }) => finality && finality !== "mayRemain")?.place;
  for (const { kind, by, answer, status, message, atMs, isForced } of acts) {
    const isRefused = answer === "refused";
    const lead = `the ${by}'s ${kind} at ${atMs} ms was ${answer} (${message})`;
    if (kind === "undoChild" && !(isRefused && message?.includes(order.subject))) yield lead;
    if ((kind !== "undo" && kind !== "dryRun") || rerunsMs.some((ms) => ms <= atMs)) continue;
    if (by === "client" && ["cancelled", "compensated", "compensating"].includes(`${status}`))
      if (answer !== "taken") yield `${lead}, although the saga was ${status}`;
    if (status !== "completed") continue;
    // Of concurrent undos, the later ones find the saga being undone.
    const rivals = accepted(acts, "undo").filter((one) => one.atMs === atMs);
    if (blocker !== undefined) {
      if (!isRefused || !message?.includes(blocker)) yield `${lead}, and ${blocker} is final`;
    } else if (isForced || atMs - startMs < windowMs) {
      if (isRefused && (by === "client" || rivals.length === 0)) yield `${lead} in time`;
    } else if (atMs - completedMs > windowMs && !isRefused && !rivals.some((one) => one.isForced))
      yield `${lead} after the window`;
  }
}

function* undoRefundsInReverseAndReportsNoFailure(story: Story): Iterable<string> {
  const { requests, completedMs, rerunsMs } = story;
  const later = requests.filter(
    ({ atMs }) => atMs > completedMs && rerunsMs.every((ms) => atMs < ms),
  );
  if (later.some(({ kind }) => kind === "notice")) yield "onFailure ran";
  const refunds = later.filter(({ kind }) => kind === "refund");
  const firsts = refunds.filter(
    (one, at) => refunds.findIndex((it) => it.place === one.place) === at,
  );
  for (const [at, { place, rank }] of firsts.entries())
    if (rank > (firsts[at - 1]?.rank ?? Infinity)) yield `${place} was refunded out of order`;
}

function* nothingIsRefundedAfterThePivot({ charges, requests }: Story): Iterable<string> {
  const pivotMs = charges.find(({ finality }) => finality === "pivot")?.atMs ?? Infinity;
  for (const { kind, place, atMs } of requests)
    if (kind === "refund" && atMs >= pivotMs) yield place;
}

function* recordStopsTheSaga({ acts, requests, rerunsMs }: Story): Iterable<string> {
  const [record] = accepted(acts, "record");
  if (record === undefined || rerunsMs.length > 0) return;
  const sent = requests.filter(({ kind }) => kind === "charge");
  const [before, after] = [true, false].map((isBefore) =>
    sent.filter(({ atMs }) => atMs < record.atMs + TURN_MARGIN_MS === isBefore),
  );
  for (const { place, rank } of after ?? [])
    if (before?.every((one) => one.rank < rank)) yield `${place} began after the record`;
}

/** Crashes move the clock a little within a turn. */
const TURN_MARGIN_MS = 5_000;

function* onlyFaultsNeedAnOperator({ order, acts, letters, rerunsMs }: Story): Iterable<string> {
  const isHalted = accepted(acts, "record").some(({ status }) => status !== "completed");
  if (order.faultRate > 0 || isHalted || rerunsMs.length > 0) return;
  const isUnanswered = acts.some(({ answer, by }) => answer === "pending" || by === "operator");
  for (const letter of letters)
    if (
      !letter.eventType.includes("PAID") &&
      !isCrashedCall(letter) &&
      !(isUnanswered && isLateRequest(letter))
    )
      yield `dead letter ${letter.reason} for ${letter.eventType}`;
}

function* repairEndsEveryOrder({ run, order, charges, rerunsMs }: Story): Iterable<string> {
  const { letters, statuses, unrefundedIds } = run.afterRepair;
  const status = statuses.get(order.subject);
  for (const letter of letters)
    if (letter.order === order.subject) yield `dead letter ${letter.reason} is still open`;
  // A saga that runs again waits for a new payment.
  if (status === "active" && rerunsMs.length > 0) return;
  if (status === "completed") return;
  const isFinal = charges.some(({ finality }) => finality !== undefined);
  if (!["cancelled", "compensated", isFinal && "effect_remains"].includes(`${status}`))
    yield `the status is ${status}`;
  for (const { id, place, wasMissed } of charges)
    if (unrefundedIds.includes(id) && !wasMissed)
      yield `${place} stays, and the order is ${status}`;
}
