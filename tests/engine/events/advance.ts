// What follows from the decisions of `rules.ts` for an instance, its dead letters and its callers.

import { CANCEL, knows, type Machine, OPEN, START, stateOf } from "./machines.ts";
import { type Choose, isEqual, KEEP_MS, type Model, type Received } from "./model.ts";
import type { Answer, Moment } from "./play.ts";
import { TIMER } from "./project.ts";
import { type Decision, rulesOf } from "./rules.ts";
import { type Event, labelOf } from "./scenario.ts";

/** The redelivery of an event with such a dead letter is a duplicate, so only a replay can use the event. */
const REASONS_WITH_RECEIPT = ["unused_event", "no_instance", "unknown_outcome"];

/** Apply one moment to the model. */
export function advance(machine: Machine, model: Model, moment: Moment, select: Choose): void {
  const { received, path } = model;
  const nowMs = moment.atMs;
  const isSaga = machine.kind === "saga";
  const kept = () =>
    received
      .filter(({ fate }) => fate === "kept")
      .sort((first, second) => first.sentAtMs - second.sentAtMs);
  const overrulable = () => received.filter(({ fate }) => fate === "overrulable");
  const note = (situation: string): void => {
    if (!model.situations.includes(situation)) model.situations.push(situation);
  };
  const choose: Choose = (exemption, variant) => {
    note(exemption);
    return select(exemption, variant);
  };
  const { current, isRunning, takes, laterTransitionsFor, findOriginal, decide } = rulesOf(
    machine,
    model,
    nowMs,
    choose,
  );

  /** @returns the record that stands for the event: for a redelivery that is decided again, its original's */
  function receive(one: Received): Received {
    const first = received.find(({ event: { id } }) => id !== undefined && id === one.event.id);
    if (first?.lacksReceipt && isEqual(first.event, one.event)) {
      note("redelivery decided again");
      receiveNew(
        Object.assign(first, { fate: "new", sentAtMs: one.sentAtMs, lacksReceipt: false }),
      );
      return first;
    }
    received.push(one);
    if (first && !first.lacksReceipt) receiveAgain(one, first);
    else receiveNew(one);
    return one;
  }

  function receiveNew(one: Received): void {
    const { event } = one;
    if (event.type === START) {
      start(one);
      return;
    }
    if (event.type === OPEN && path.length === 0) {
      model.input = "";
      enter(machine.initial);
    }
    const decision = decide(one);
    // A deferred repeat stays, because a later state may take both.
    if (decision.kind === "defer") one.isRepeat = findOriginal(one) !== undefined;
    apply(one, decision);
    offerKept();
  }

  function receiveAgain(one: Received, first: Received): void {
    const same = received.find((other) => labelOf(other.event) === labelOf(one.event)) ?? one;
    if (same === one && one.event.type !== START) {
      report(one, ["idempotency_mismatch"]);
      return;
    }
    const original = one.event.type === START ? first : same;
    note(`duplicate of ${original.fate}`);
    if (same === one && first.fate === "ignored") note("second start redelivered with other data");
    one.fate = "ignored";
    one.repeats = received.indexOf(original);
  }

  function start(one: Received): void {
    one.fate = "ignored";
    if (path.length === 0) {
      model.input = one.event.data;
      one.fate = "taken";
      enter(machine.initial);
      offerKept();
    } else if (one.event.data !== model.input && !machine.ignoresSecondStart) {
      report(one, ["start_conflict"]);
      one.isOpen = one.event.isRouted === true;
    }
  }

  function apply(one: Received, decision: Decision): void {
    if (decision.kind === "take") {
      take(one);
      return;
    }
    if (decision.kind === "report") {
      reportOnce(one);
      return;
    }
    note(decision.kind === "ignore" ? `ignored: ${decision.why}` : decision.kind);
    if (decision.kind === "repeat") {
      note(one.event.id === undefined ? "repeat without an id" : "repeat with a new id");
      one.repeats = received.indexOf(decision.of);
    }
    const stays = decision.kind === "defer" || decision.kind === "keep";
    one.fate = stays ? "kept" : "ignored";
    one.lacksReceipt = !stays && !isRunning();
    if (stays) Object.assign(one, { acceptedAtMs: nowMs, wasPending: true });
    one.expiresAtMs = decision.kind === "keep" ? nowMs + KEEP_MS : undefined;
  }

  function take(one: Received): void {
    const { type, data } = one.event;
    if (one.fate === "kept") note(one.expiresAtMs ? "kept event taken" : "deferred event taken");
    Object.assign(one, { fate: "taken", acceptedAtMs: nowMs, pathLength: path.length });
    const state = current();
    if (isSaga && type === CANCEL && state?.call) {
      const mayOvertake = model.callSinceMs === nowMs && overrulable().length === 0;
      if (mayOvertake && choose("callNotStarted")) enter("cancelled");
      else one.fate = "overrulable";
      return;
    }
    const { target, hasAction } = state?.on[type] ?? {};
    if (hasAction) model.used.push(`${type}(${data})`);
    if (target !== undefined) enter(target);
  }

  function reportOnce(one: Received): void {
    const { event, sentAtMs } = one;
    const isLateClick = event.id === undefined && machine.refundable.includes(event.type);
    const first = received.findIndex(
      (other) =>
        other.fate === "reported" &&
        other.reasons?.includes("unknown_outcome") &&
        isEqual(other.event, event) &&
        Math.abs(sentAtMs - other.sentAtMs) <= KEEP_MS,
    );
    if (!isLateClick || first < 0 || !choose("repeatOfLatePayment", sentAtMs)) {
      report(one);
      return;
    }
    Object.assign(one, { fate: "ignored", repeats: first });
  }

  function report(one: Received, reasons = reasonsFor(one)): void {
    // An event that was recorded as already resolved keeps that dead letter beside its new one.
    if (path.length > 0 && one.reasons?.[0] === "no_instance") {
      received.push({ ...one, fate: "ignored", acceptedAtMs: undefined });
      one.reasons = [];
    }
    const isKept = one.fate === "kept" && path.length > 0;
    one.lacksReceipt = !isKept && !REASONS_WITH_RECEIPT.includes(reasons[0] ?? "");
    Object.assign(one, { fate: "reported", isOpen: true, expiresAtMs: undefined });
    one.reasons = [...reasons, ...(one.reasons ?? [])];
    note(`reported: ${reasons[0]}`);
  }

  function reasonsFor({ event: { type } }: Received): readonly string[] {
    if (!knows(machine, type)) return ["unknown_event"];
    if (path.length === 0) return ["no_instance"];
    if (type === CANCEL)
      return isRunning() ? ["too_late", "unused_event", "unknown_event"] : ["too_late"];
    // A wait with a compensation has missed a payment, which must be returned.
    const isMissed =
      machine.refundable.includes(type) && !model.used.some((one) => one[0] === type);
    return [isMissed ? "unknown_outcome" : "unused_event"];
  }

  function enter(name: string): void {
    postponeExpiries();
    path.push(name);
    const { timer, call } = stateOf(machine, name);
    model.timerDueMs = timer && nowMs + timer.delayMs;
    model.callSinceMs = call && nowMs;
    if (name === "failed" || name === "cancelled")
      model.refunds.push(
        ...model.used.filter((used) => machine.refundable.includes(used[0] ?? "")),
      );
  }

  /** The 15 minutes begin again at the start, and pause while a call is open. */
  function postponeExpiries(): void {
    const { callSinceMs = nowMs } = model;
    for (const one of kept()) {
      if (one.expiresAtMs === undefined) continue;
      const pausedMs = nowMs - Math.max(callSinceMs, one.acceptedAtMs ?? 0);
      one.expiresAtMs = path.length === 0 ? nowMs + KEEP_MS : one.expiresAtMs + pausedMs;
      if (pausedMs > KEEP_MS) note("kept through a long call");
    }
  }

  /** Offer the kept events to each new state, oldest first, and settle those that are left at the end. */
  function offerKept(): void {
    if (path.length === 0) return;
    for (const one of kept()) {
      if (takes(one.event)) {
        take(one);
        offerKept();
        return;
      }
      if (!isRunning()) settleLeftover(one);
      else if (current()?.defers.includes(one.event.type)) one.expiresAtMs = undefined;
      else if (one.expiresAtMs || meetsEmptyTransition(one)) decideAgain(one);
      if (isSaga && one.fate === "kept" && laterTransitionsFor(one.event.type).length === 0)
        if (choose("leftoverOfSaga", `${one.event.type} ${one.isRepeat}`)) settleLeftover(one);
    }
  }

  function meetsEmptyTransition({ event }: Received): boolean {
    const transition = current()?.on[event.type];
    return transition !== undefined && !transition.isGuarded;
  }

  /** The order of arrival must not matter, so a kept event that turns out to be a repeat is never reported. */
  function decideAgain(one: Received): void {
    const decision = decide(one);
    if (decision.kind === "keep") return;
    if (decision.kind === "repeat") one.isRepeat = true;
    const variant = decision.kind === "ignore" ? decision.why : decision.kind;
    if (variant === "rejected" || choose("keptEventDecidedAgain", variant)) apply(one, decision);
  }

  function settleLeftover(one: Received): void {
    const isUndone = isSaga && one.event.type === CANCEL && path.at(-1) === "cancelled";
    const isRepeat =
      one.isRepeat ||
      isUndone ||
      (isEqualToTaken(one) && choose("leftoverEqualsTaken", one.sentAtMs));
    if (!isRepeat) {
      reportOnce(one);
      return;
    }
    note("leftover repeat dropped");
    one.fate = "ignored";
    const taken = received.findIndex(
      ({ fate, event }) => fate === "taken" && isEqual(event, one.event),
    );
    if (one.isRepeat && taken >= 0) one.repeats = taken;
  }

  /** For a chart, only an event counts that was taken while this one was kept. */
  function isEqualToTaken({ event, acceptedAtMs = 0 }: Received): boolean {
    const isTaken = (other: Received) =>
      other.fate === "taken" &&
      isEqual(other.event, event) &&
      (isSaga || Number(other.acceptedAtMs) >= acceptedAtMs);
    return event.id !== undefined && received.some(isTaken);
  }

  // Time, calls and operators.

  /** Fire the timers and expiries that were due before this time, earliest first. */
  function passTime(untilMs: number): void {
    for (;;) {
      const { timerDueMs = Number.POSITIVE_INFINITY } = model;
      const limitMs = Math.min(untilMs, timerDueMs);
      for (const one of model.callSinceMs === undefined ? kept() : []) {
        if (one.expiresAtMs === undefined || one.expiresAtMs > limitMs) continue;
        note(path.length === 0 ? "expired without an instance" : "expired");
        settleLeftover(one);
        // Retention may have deleted the instance, so this may be an event after its end.
        if (path.length === 0 && machine.ignoresAfterEnd && one.event.type !== CANCEL)
          Object.assign(one, { isOpen: false, lacksReceipt: true });
      }
      const { timer } = current() ?? {};
      if (timer === undefined || timerDueMs > untilMs) return;
      if (!isSaga) model.used.push(TIMER);
      enter(timer.target);
      offerKept();
    }
  }

  function finishCall(): void {
    const { call } = current() ?? {};
    if (call === undefined) return;
    const cancellations = overrulable();
    const isCancelled = cancellations.length > 0 && !call.isIrreversible;
    enter(isCancelled ? "cancelled" : call.target);
    for (const [at, one] of cancellations.entries()) {
      one.fate = isCancelled ? "taken" : "ignored";
      if (isCancelled || at > 0) continue;
      note("cancellation overruled");
      report(one);
      one.lacksReceipt = false;
    }
    offerKept();
  }

  function replay(one: Received, reason: string): Answer {
    const { type, data } = one.event;
    if (one.fate !== "reported") note("replay of a redelivered event");
    else if (takes(one.event)) take(one);
    else if (reason === "unknown_outcome") {
      note("late payment refunded");
      model.refunds.push(`${type}(${data})`);
    } else if (current()?.defers.includes(type)) {
      one.sentAtMs = nowMs;
      apply(one, { kind: "defer" });
    } else return "refused";
    one.isOpen = false;
    one.lacksReceipt = false;
    offerKept();
    return "taken";
  }

  function answersFor(one: Received): readonly Answer[] {
    const original = received[one.repeats ?? -1];
    if (original)
      return [...answersFor(original), ...(original.wasPending ? ["pending" as const] : [])];
    if (one.fate === "taken") return ["taken"];
    if (one.fate === "kept") return ["pending"];
    if (one.fate === "overrulable")
      return current()?.call?.isIrreversible ? ["pending"] : ["pending", "taken"];
    const isUndone = isSaga && one.event.type === CANCEL && path.length > 0;
    return isUndone && path.at(-1) !== "completed" ? ["taken", "refused"] : ["refused"];
  }

  function send(event: Event, waits: boolean): readonly (Answer | undefined)[] {
    let one: Received = { event, sentAtMs: nowMs, fate: "new" };
    const isTooLate = isSaga && event.type === CANCEL && path.at(-1) === "completed";
    const hears = !event.isRouted && (waits || isTooLate);
    if (moment.isOutage && !hears) model.backlog.push(one);
    else one = receive(one);
    if (event.isRouted) return [undefined];
    if (event.type === START) return [one.fate === "reported" ? "refused" : "pending"];
    if (!hears) return ["pending", ...(one.repeats === undefined ? [] : answersFor(one))];
    // A refusal needs no operator once its caller has heard, unless the event may stand for money.
    const isMoney = event.id !== undefined || machine.refundable.includes(event.type);
    if (one.fate === "reported" && (event.type === CANCEL || !isMoney)) {
      note("resolved by its caller");
      one.isOpen = false;
    }
    return answersFor(one);
  }

  if (!moment.isOutage) {
    for (const one of model.backlog.splice(0)) {
      passTime(one.sentAtMs);
      receive(one);
    }
    passTime(nowMs);
  }
  if (moment.finishesCall) finishCall();
  const { action } = moment;
  if (action === undefined) model.answers = [undefined];
  else if (action.kind === "send") model.answers = send(action.event, action.waits);
  else {
    const one = received.find(
      ({ event, isOpen, reasons }) =>
        isOpen && labelOf(event) === action.label && reasons?.includes(action.reason),
    );
    if (one && action.kind === "resolve") one.isOpen = false;
    model.answers =
      one === undefined ? [] : [action.kind === "replay" ? replay(one, action.reason) : "taken"];
    note(`${action.kind} ${model.answers[0]}`);
  }
}
