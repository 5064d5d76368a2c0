// The manual's table of events, for an event whose id is new or absent. The first matching row applies.

import { CANCEL, knows, type Machine, REJECTED_DATA, reachableFrom, stateOf } from "./machines.ts";
import { type Choose, isEqual, KEEP_MS, type Model, type Received } from "./model.ts";
import type { Event } from "./scenario.ts";

export type Decision =
  | { readonly kind: "take" | "defer" | "keep" | "report" }
  | { readonly kind: "ignore"; readonly why: string }
  | { readonly kind: "repeat"; readonly of: Received };

/** The returned functions read the model as it is when they are called. */
export function rulesOf(
  machine: Machine,
  { received, path }: Model,
  nowMs: number,
  choose: Choose,
) {
  const isSaga = machine.kind === "saga";
  const here = () => path.at(-1) ?? "";
  const current = () => (path.length === 0 ? undefined : stateOf(machine, here()));
  const isRunning = () => path.length > 0 && !current()?.isFinal;

  function decide(one: Received): Decision {
    const { type, data, id, isRouted } = one.event;
    const state = current();
    if (takes(one.event)) return { kind: "take" };
    if (!knows(machine, type)) return { kind: "report" };
    if (state?.defers.includes(type)) return { kind: "defer" };
    if (state && type in state.on) return { kind: "ignore", why: "rejected" };
    const later = laterTransitionsFor(type);
    if (isRouted && machine.ignoredEarly.includes(type) && (!state || later.length > 0))
      return { kind: "ignore", why: "onEarly" };
    // A saga that has undone its steps has done what a cancellation asks for.
    if (isSaga && type === CANCEL && state && here() !== "completed")
      return { kind: "ignore", why: "already undone" };
    const original = state && findOriginal(one);
    if (original) return { kind: "repeat", of: original };
    if (machine.ignoresAfterEnd && state?.isFinal && type !== CANCEL)
      return { kind: "ignore", why: "afterEnd" };
    const isIdle = state?.timer === undefined && state?.call === undefined;
    const changeNothing = later.every(
      ({ target = here(), hasAction }) => target === here() && !hasAction,
    );
    if (later.length > 0 && changeNothing && isIdle) return { kind: "ignore", why: "punctual" };
    if (id !== undefined && (!state || later.length > 0)) return { kind: "keep" };
    if (id === undefined && data === "" && type !== CANCEL && isRunning())
      return { kind: "ignore", why: "button" };
    return { kind: "report" };
  }

  function takes({ type, data }: Event): boolean {
    if (isSaga && type === CANCEL) return isRunning();
    const { target, hasAction, isGuarded } = current()?.on[type] ?? {};
    return (target !== undefined || hasAction === true) && !(isGuarded && data === REJECTED_DATA);
  }

  function laterTransitionsFor(type: string) {
    const names = isRunning() ? [...reachableFrom(machine, here())] : [];
    return names.flatMap((name) => stateOf(machine, name).on[type] ?? []);
  }

  /** The event of which this one is a proven repeat. */
  function findOriginal(one: Received): Received | undefined {
    const equals = received.filter((other) => other !== one && isEqual(other.event, one.event));
    if (one.event.id === undefined) return equals.findLast((other) => isSecondClick(one, other));
    const original = equals.findLast(({ fate }) => fate === "taken");
    if (original === undefined || !isRunning()) return undefined;
    const isRepeat = isSaga
      ? choose("leftoverEqualsTaken", one.sentAtMs)
      : isSamePass(one, original);
    return isRepeat ? original : undefined;
  }

  function isSecondClick(
    one: Received,
    { fate, sentAtMs, acceptedAtMs, isRepeat }: Received,
  ): boolean {
    if (acceptedAtMs === undefined) return false;
    if (one.sentAtMs - acceptedAtMs > KEEP_MS && fate !== "kept") return false;
    const isSure = nowMs - sentAtMs <= KEEP_MS && fate !== "reported" && fate !== "ignored";
    return (isSure && !isRepeat) || choose("repeatAtWindowEdge", one.sentAtMs);
  }

  /** Whether the original is the latest event of its type, and the chart could not be in its state without it. */
  function isSamePass(one: Received, { event, sentAtMs, pathLength = 0 }: Received): boolean {
    const others = received.filter(
      (other) =>
        other.event.type === event.type &&
        other.event.data !== event.data &&
        other.acceptedAtMs !== undefined,
    );
    if (others.some((other) => other.sentAtMs > sentAtMs && other.sentAtMs < one.sentAtMs))
      return false;
    const hasReturned = path.some((name, at) => at >= pathLength && path.indexOf(name) < at);
    const isOvertaken = others.some((other) => (other.pathLength ?? 0) > pathLength);
    if (hasReturned || isOvertaken) return choose("repeatInCycle", one.sentAtMs);
    return !reachableFrom(machine, machine.initial, event.type).has(here());
  }

  return { current, isRunning, takes, laterTransitionsFor, findOriginal, decide };
}
