// One charge at a model bank, with every move that its saga, an operator and the bank can make. The moves write the rows that
// the engine would, and take each decision from the engine's own functions.

import { LATE_COMPENSATION } from "../../../packages/core/src/dead-letters/saga-errors.ts";
import { judgeLateUndo } from "../../../packages/core/src/ledger/late-answers.ts";
import type {
  StepDecision,
  StepHistory,
} from "../../../packages/core/src/ledger/step-history/step-decision.ts";
import { stepHistoryOf } from "../../../packages/core/src/ledger/step-history/step-history.ts";
import { replayUndoOf } from "../../../packages/core/src/operations/letters/replay-undo.ts";
import { ANSWER_RESOLUTIONS, type Answer } from "../../../packages/core/src/ports/ledger-entry.ts";
import type {
  EarlierCall,
  PastCall,
  PastLetter,
} from "../../../packages/core/src/ports/records.ts";

const KEY = "order/o-1/charge/1";
const ERROR = { name: "Error", message: "", at: "", attempt: 1 };
const TIMEOUT = { ...ERROR, outcomeUnknown: true } as const;
const DECLINE = { ...ERROR, refusal: "definite" } as const;

/** The engine's rules, so that a test can remove one. */
export interface Rules {
  readonly decide: (history: StepHistory) => StepDecision;
  /** Whether a key is followed after its call has ended. */
  readonly followsAcceptedKeys: boolean;
}

/** A request that has yet to reach the bank, or that the bank has accepted and not decided. */
interface Request {
  readonly key: string;
  readonly callId: string;
  readonly isAccepted: boolean;
}

export interface World {
  /** Serves as the clock and as the revision. */
  readonly now: number;
  readonly saga: "running" | "awaits-skip" | "failed" | "shipped";
  readonly calls: readonly PastCall[];
  readonly letter?: PastLetter | undefined;
  readonly skip?: { readonly answer: Answer; readonly revision: number } | undefined;
  readonly latestAnswer?: Answer;
  /** The key that a restart has carried over for the compensation. */
  readonly undoKey?: string | undefined;
  readonly isCharged: boolean;
  readonly usedKeys: readonly string[];
  /** The keys of the refunds that found the charge in the books. */
  readonly refunds: readonly string[];
  readonly isRefundedByHand: boolean;
  /** Set once the operator has recorded that refund with the action `record`. */
  readonly isRecorded?: true;
  readonly requests: readonly Request[];
  /** Set once the bank has given the engine the means to know that the charge is not in effect. */
  readonly isDenied: boolean;
  /** Set if the charge has landed without any answer, which no engine can notice. */
  readonly hasLandedUnseen: boolean;
}

type Move = readonly [name: string, next: World];

function callOf(world: World, key: string, fields: Partial<PastCall>): PastCall {
  const isUndo = key !== KEY;
  return {
    ...{ id: String(world.calls.length), revision: world.now, startedAtMs: world.now },
    ...{ ref: isUndo ? "compensate_charge" : "charge", src: "", idempotencyKey: key },
    ...{ attempts: 1, deaths: 0, errors: [], status: "done", isSupplied: false },
    ...{ stepIdempotencyKey: isUndo ? KEY : undefined, hasSucceededLate: false },
    ...fields,
  };
}

/** How the charge's first call has ended. */
export function listStarts(): readonly Move[] {
  const empty: World = {
    ...{ now: 1, saga: "running", calls: [], isCharged: false, usedKeys: [], refunds: [] },
    ...{ isRefundedByHand: false, requests: [], isDenied: false, hasLandedUnseen: false },
  };
  const start = (fields: Partial<PastCall>, world: Partial<World>): World => ({
    ...empty,
    calls: [callOf(empty, KEY, fields)],
    ...world,
  });
  const timedOut = { status: "failed", errors: [TIMEOUT] };
  const unknown = { saga: "failed", letter: reopened(empty, "UnknownOutcome").letter } as const;
  const requests = (isAccepted: boolean) => [{ key: KEY, callId: "0", isAccepted }];
  return [
    ["charged", start({}, { isCharged: true })],
    ["charged, answer lost", start(timedOut, { ...unknown, isCharged: true })],
    ["charge queued", start(timedOut, { ...unknown, requests: requests(false) })],
    ["charge overdue", start(timedOut, { ...unknown, requests: requests(true) })],
    ["pending charge skipped", start({ status: "cancelled" }, { requests: requests(true) })],
  ];
}

export function isInEffect({ isCharged, refunds, isRefundedByHand }: World): boolean {
  return isCharged && refunds.length === 0 && !isRefundedByHand;
}

function entryOf({ letter, latestAnswer, isRecorded, calls }: World) {
  const isAnswered = letter?.resolution !== null && letter?.resolution !== "compensated";
  const answer = isAnswered ? latestAnswer : undefined;
  const state = letter?.resolution === null ? "unknown" : "declared";
  return {
    step: "charge",
    key: KEY,
    state,
    attempts: 1,
    answer,
    deadLetterId: letter?.id,
    ...(isRecorded && { recorded: { by: "operator", at: "", reason: "" } }),
    ...(calls.some((one) => one.idempotencyKey !== KEY) && { compensation: { attempts: 1 } }),
  } as const;
}

export function historyOf(world: World, confirms?: string): StepHistory {
  const { saga, calls, letter, skip } = world;
  const snapshot = {
    context: { results: { charge: null } },
    ...(skip && { answers: { [KEY]: skip } }),
  };
  const instance = { status: saga === "running" ? "active" : "done", snapshot };
  const records = { calls, letters: letter ? [letter] : [] };
  return stepHistoryOf({ instance, records }, entryOf(world), { confirms });
}

function reopened(world: World, errorName: string, resolution: string | null = null): World {
  const letter = { id: "letter", workKey: "", source: "effect", effectId: null, errorName };
  return { ...world, letter: { ...letter, resolution, revision: world.now } };
}

function resolved(world: World, resolution: string): World {
  return { ...world, letter: world.letter && { ...world.letter, resolution } };
}

function withCall(world: World, id: string, fields: Partial<PastCall>): World {
  return {
    ...world,
    calls: world.calls.map((one) => (one.id === id ? { ...one, ...fields } : one)),
  };
}

/** The bank applies each key once. A refund that finds no charge does nothing, and still uses up its key. */
function performed(world: World, key: string): World {
  if (world.usedKeys.includes(key)) return world;
  const used = { ...world, usedKeys: [...world.usedKeys, key] };
  if (key === KEY) return { ...used, isCharged: true };
  return world.isCharged ? { ...used, refunds: [...world.refunds, key] } : used;
}

/** Each way in which a refund's call can end. `done` receives the world and whether the call has succeeded. */
function refunds(
  world: World,
  name: string,
  fields: Partial<PastCall> & { readonly idempotencyKey: string },
  done: (world: World, hasSucceeded: boolean) => World,
): readonly Move[] {
  const key = fields.idempotencyKey;
  const sent = (from: World, ending: Partial<PastCall>): World => ({
    ...from,
    calls: [...from.calls, callOf(from, key, { ...fields, ...ending })],
  });
  const timedOut = { status: "failed", errors: [TIMEOUT] };
  const waiting = (isAccepted: boolean): World => ({
    ...sent(world, timedOut),
    requests: [...world.requests, { key, callId: String(world.calls.length), isAccepted }],
  });
  const isFresh = world.calls.every(({ idempotencyKey }) => idempotencyKey !== key);
  const moves: readonly Move[] = [
    [`${name} succeeds`, done(sent(performed(world, key), {}), true)],
    [`${name} loses its answer`, done(sent(performed(world, key), timedOut), false)],
    [`${name} is queued`, done(waiting(false), false)],
    [`${name} is overdue`, done(waiting(true), false)],
    [`${name} is declined`, done(sent(world, { status: "failed", errors: [DECLINE] }), false)],
  ];
  return moves.slice(0, isFresh ? 5 : 3);
}

function sagaMoves(world: World, { decide }: Rules): readonly Move[] {
  if (world.saga !== "running") return [];
  const history = historyOf(world);
  const { isContradicted, isCleared } = decide(history);
  const idempotencyKey = world.undoKey ?? `refund/${world.now}`;
  const end = (after: World, hasSucceeded: boolean): World => {
    if (!hasSucceeded) return { ...after, saga: "awaits-skip" };
    const isDoubted = world.undoKey !== undefined && !decide(historyOf(after)).isCleared;
    const isSettled = !isDoubted || after.letter?.resolution === null;
    return { ...(isSettled ? after : reopened(after, "UnknownOutcome")), saga: "failed" };
  };
  const own = history.undos.find(({ key }) => key === idempotencyKey)?.outcome;
  const isUnneeded = own === "confirmed" || ((own !== "open" || world.isRecorded) && isCleared);
  return [
    ...(isContradicted ? [] : [["ship", { ...world, saga: "shipped" }] as const]),
    ...(isUnneeded
      ? [["cancel", end(world, true)] as const]
      : refunds(world, "cancel, and the refund", { idempotencyKey }, end)),
  ];
}

/** The operator checks the books before each answer, and replays only while the charge is in effect or was never refunded. */
function operatorMoves(world: World, rules: Rules): readonly Move[] {
  const { saga, letter, now, calls } = world;
  const truths: readonly (readonly [Answer, World])[] = isInEffect(world)
    ? [
        ["kept", world],
        ["undone", { ...world, isRefundedByHand: true }],
      ]
    : [[world.isCharged ? "undone" : "no-effect", world]];
  if (saga === "awaits-skip")
    return truths.map(([answer, after]) => [
      `skip, ${answer}`,
      { ...after, saga: "failed", latestAnswer: answer, skip: { answer, revision: now } },
    ]);
  if (letter?.resolution === null) {
    if (letter.errorName === LATE_COMPENSATION) return [["close", resolved(world, "compensated")]];
    if (saga === "running") return [];
    const answers = truths.map(
      ([answer, after]): Move => [
        `answer ${answer}`,
        resolved({ ...after, latestAnswer: answer }, ANSWER_RESOLUTIONS[answer]),
      ],
    );
    const mayReplay = isInEffect(world) || calls.every((one) => one.idempotencyKey === KEY);
    return [...answers, ...(saga === "failed" && mayReplay ? replays(world, rules) : [])];
  }
  const { effect, repeats } = rules.decide(historyOf(world));
  const isKept = entryOf(world).answer === "kept" && effect === "stands";
  const isFollowing = rules.followsAcceptedKeys && world.requests.some((one) => one.isAccepted);
  if (saga !== "failed" || !isKept || isFollowing) return [];
  const restarted = { ...performed(world, KEY), saga: "running", undoKey: repeats?.key } as const;
  return [["restart", { ...restarted, calls: [...calls, callOf(world, KEY, {})] }]];
}

/** The operator refunds by hand, and records that. The engine refuses the record while an accepted call is still pending. */
function recordMoves(world: World): readonly Move[] {
  const isFollowing = world.requests.some(({ isAccepted }) => isAccepted);
  const isSettled = world.letter?.resolution === "compensated";
  if (!isInEffect(world) || isFollowing || isSettled || world.saga === "awaits-skip") return [];
  const recorded = { ...world, isRefundedByHand: true, isRecorded: true } as const;
  return [["record", resolved({ ...recorded, latestAnswer: "undone" }, ANSWER_RESOLUTIONS.undone)]];
}

function replays(world: World, { decide }: Rules): readonly Move[] {
  const { calls, letter } = world;
  const hasSucceededLate = calls.some((one) => one.idempotencyKey === KEY && one.hasSucceededLate);
  const call = { machineId: "order", subject: "o-1", idempotencyKey: KEY, call: {} };
  const earlier = { ...call, hasSucceededLate } as unknown as EarlierCall;
  const history = historyOf(world);
  const undo = replayUndoOf(earlier, undefined, "compensate_charge", history, calls);
  const { isAfterSuccess, lateResponseCount, isOvertaken } = undo;
  const isRuleRemoved =
    history.undos.some(({ key }) => key === undo.key) && !decide(history).repeats;
  const fields = {
    idempotencyKey: isRuleRemoved ? `replay/${world.now}` : undo.key,
    revision: letter?.revision ?? 0,
    replays: {
      workKey: "",
      occurrences: 1,
      lateResponseCount,
      ...(isAfterSuccess && { isAfterSuccess }),
    },
  };
  return refunds(world, "replay, and the refund", fields, (after, hasSucceeded) =>
    hasSucceeded && !isOvertaken ? resolved(after, "compensated") : after,
  );
}

function bankMoves(world: World, { followsAcceptedKeys }: Rules): readonly Move[] {
  return world.requests.flatMap((request): readonly Move[] => {
    const { key, callId, isAccepted } = request;
    const name = key === KEY ? "the charge" : `refund ${callId}`;
    const rest = { ...world, requests: world.requests.filter((one) => one !== request) };
    const landed = performed(rest, key);
    const denied = { ...landed, isDenied: landed.isDenied || landed.refunds.includes(key) };
    const unseen = { ...landed, hasLandedUnseen: landed.isCharged !== world.isCharged };
    if (!isAccepted)
      return [
        [`${name} lands`, confirmed(denied, request)],
        [`${name} lands unseen`, world.hasLandedUnseen ? landed : unseen],
      ];
    const refusal = { ...rest, isDenied: rest.isDenied || key === KEY };
    const mayRefuse =
      !world.usedKeys.includes(key) && rest.requests.every((one) => one.key !== key);
    const moves: readonly Move[] = [
      [`${name} is applied`, followsAcceptedKeys ? confirmed(denied, request) : denied],
      [`${name} is refused`, followsAcceptedKeys ? refused(refusal, request) : refusal],
    ];
    return moves.slice(0, mayRefuse ? 2 : 1);
  });
}

function confirmed(before: World, { key, callId }: Request): World {
  const late = { hasSucceededLate: true, lateResponsesAtMs: [before.now] };
  const world = withCall(before, callId, late);
  if (key === KEY) {
    const isInUse = world.saga === "running" || world.saga === "shipped";
    return isInUse ? world : reopened(world, "LateSuccess");
  }
  if (world.calls.some((one) => one.idempotencyKey === key && one.status === "done")) return world;
  const letters = world.letter ? [world.letter] : [];
  const judged = judgeLateUndo(historyOf(world, key), entryOf(world), letters);
  if (judged === undefined) return world;
  const name = judged.evidence.kind === "undone-unordered" ? "UnknownOutcome" : LATE_COMPENSATION;
  return reopened(world, name, judged.resolution);
}

function refused(before: World, { key, callId }: Request): World {
  const world = withCall(before, callId, { found: "refused" });
  const isDeclared = world.calls[0]?.status === "cancelled";
  return key === KEY && isDeclared ? reopened(world, "UnknownOutcome") : world;
}

/** Every move that is possible now. */
export function listMoves(before: World, rules: Rules): readonly Move[] {
  const world = { ...before, now: before.now + 1 };
  return [
    ...sagaMoves(world, rules),
    ...operatorMoves(world, rules),
    ...recordMoves(world),
    ...bankMoves(world, rules),
  ];
}
