import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import type { Entry } from "../simulation/providers.ts";
import { createDice, type Order, type Stage, type Step } from "../simulation/scenario.ts";
import { LAST, type Source } from "./changes.ts";

/** An order that stops in one step until the deploy. */
export interface ParkedOrder extends Order {
  readonly step: Step;
  /** Whether it stops in the step's compensation. */
  readonly isCompensation: boolean;
  /** Whether it waits for a retry, instead of an answer. */
  readonly isRetry: boolean;
  /** The step that its provider declines; undefined if the order should complete. */
  readonly declined: string | undefined;
  /** How long it sleeps before it stops. */
  readonly sleepMs: number;
}

/** Orders for every step, retry and compensation of a source. Some complete afterwards, and some are declined. */
export function ordersOf(saga: Source): readonly ParkedOrder[] {
  const sleepMsBefore = (end: number): number =>
    saga.stages
      .slice(0, end)
      .reduce(
        (sum, { kind, steps }) => sum + (kind === "sleep" ? (steps[0].timeoutMs ?? 0) : 0),
        0,
      );
  const dice = createDice(saga);
  const undoneOnFailure = saga.stages.flatMap(({ kind, steps: [step] }) =>
    isCalling(kind) && step.compensation === "alsoOnFailure" ? step.name : [],
  );
  return saga.stages.flatMap(({ kind, steps }, at) => {
    // With several steps or items, the others continue while this one is parked.
    const step = steps[1] ?? steps[0];
    const order = (isCompensation: boolean, isRetry: boolean, declined?: string): ParkedOrder => ({
      subject: [
        isCompensation ? "undo" : "do",
        step.name,
        isRetry ? "retry" : "wait",
        declined ?? "ok",
      ].join("-"),
      saga,
      step,
      isCompensation,
      isRetry,
      declined,
      sleepMs: sleepMsBefore(isCompensation ? saga.stages.length : at),
      script: declined === undefined ? {} : { [declined]: ["declines"] },
      ...{ startTick: 0, faultRate: 0, isSlow: false, isWatched: false, operator: "neglects" },
      ...{ skips: [], messages: [] },
    });
    // No order is declined before or in the step in which it is parked: an interrupted attempt would have an unknown outcome.
    const declinable = [...undoneOnFailure.filter(() => at === 0), LAST].filter((name) =>
      saga.stages.slice(0, at + 1).every(({ steps }) => steps[0].name !== name),
    );
    const all = [undefined, ...declinable];
    const endings = at === 0 ? all : sized([dice.pick(all)], all);
    const isUndone = kind !== "sleep" && step.compensation !== "none" && step.name !== LAST;
    return [
      ...endings.map((declined) => order(false, false, declined)),
      ...(isCalling(kind) && step.attempts > 1 ? [order(false, true)] : []),
      ...(isUndone ? [order(true, false, LAST)] : []),
      ...(isUndone && step.compensationAttempts > 1 ? [order(true, true, LAST)] : []),
    ];
  });
}

function isCalling(kind: Stage["kind"]): boolean {
  return kind !== "wait" && kind !== "sleep";
}

/** A completed order has each effect once. A declined order keeps only the effects that have no compensation. */
export function findWrongEffects(order: ParkedOrder, books: readonly Entry[]): readonly string[] {
  const steps = order.saga.stages.flatMap(({ kind, steps }) => (kind === "sleep" ? [] : steps));
  const standing = books.filter((entry) => entry.order === order && !entry.isUndone);
  return [...new Set([...steps, ...standing.map(({ step }) => step)])].flatMap((step) => {
    const count = standing.filter((entry) => entry.step === step).length;
    const afterFailure = step.compensation === "none" ? [0, 1] : [0];
    const allowed = order.declined === undefined ? [1] : afterFailure;
    return steps.includes(step) && allowed.includes(count)
      ? []
      : `${order.subject}: ${step.name} has ${count} effects`;
  });
}
