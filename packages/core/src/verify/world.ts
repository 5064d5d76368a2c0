import { isJsonObject, type JsonObject, type JsonValue } from "../kernel/json.ts";
import { keyOfStepCall } from "../planner/saga/saga-calls.ts";
import type { InstanceRecord } from "../ports/records.ts";
import { stepCallsOf } from "../ports/saga-snapshot.ts";
import type { EffectWrite, TimerWrite } from "../ports/step-commit.ts";
import type { SagaModel } from "../sagas/saga-model.ts";
import { roundOf } from "../sagas/saga-round.ts";
import type { Assumptions } from "./guard-choices.ts";
import type { Entry, Ledger } from "./ledger.ts";
import type { Model } from "./model.ts";

/** A call that has not ended. With `isDead`, it was dead-lettered and waits for an operator. */
export type OpenCall = EffectWrite & { readonly isDead?: true };

/** A pending timer. `after` has the refs of the timers that are certain to be due before it. */
export type OpenTimer = TimerWrite & { readonly after: readonly string[] };

/** One state of the search: an instance, its stored calls and timers, and the external effects that it has had. */
export interface World {
  readonly instance: InstanceRecord | undefined;
  readonly calls: readonly OpenCall[];
  readonly timers: readonly OpenTimer[];
  readonly ledger: Ledger;
  readonly assumptions: Assumptions;
  /** Whether a dead letter reports the instance as a whole. */
  readonly isReported: boolean;
}

export const EMPTY_WORLD: World = {
  instance: undefined,
  calls: [],
  timers: [],
  ledger: [],
  assumptions: new Map(),
  isReported: false,
};

/**
 * `UNREAD` matches the fields of a saga's context that never affect its transitions. `UNREAD_AFTER_STEPS` matches those
 * that have no effect once the saga has left its steps.
 */
const UNREAD = /^(error|failures|continued|attempt_.*_delay_ms)$/;
const UNREAD_AFTER_STEPS = /^(error|failures|continued|attempt_.*)$/;

/**
 * A key that is equal for worlds that behave the same from now on. It omits revisions and serial numbers, which are
 * only identifiers.
 */
export function keyOf(model: Model, world: World): string {
  const { instance, calls, timers, ledger, assumptions, isReported } = world;
  if (instance === undefined) return "";
  const { snapshot } = instance;
  const isCurrent = ({ name, key }: Entry) =>
    key === keyOfStepCall(instance, name) ||
    calls.some(({ idempotencyKey }) => idempotencyKey === key);
  const entries = ledger
    .toSorted((one, other) => (one.name < other.name ? -1 : one.name > other.name ? 1 : 0))
    .map(
      (one) =>
        `${one.name} ${one.status} ${+one.isConfirmed}${+one.isReported}${+isCurrent(one)}${one.hasSucceeded ?? ""}`,
    );
  const labelOf = (ref: string) => timers.find((timer) => timer.ref === ref)?.label;
  return [
    instance.phase,
    stableStringify(
      model.saga === undefined ? chartState(snapshot) : sagaState(model.saga, instance),
    ),
    calls.map(({ ref, isDead }) => (isDead ? `${ref} dead` : ref)).sort(),
    timers.map(({ state, label, after }) => `${state} ${label} ${after.map(labelOf)}`).sort(),
    entries,
    [...assumptions].map(([key, { passes }]) => `${key} ${passes}`).sort(),
    isReported,
  ].join("\n");
}

function sagaState(saga: SagaModel, instance: InstanceRecord): JsonValue {
  const { run: _numbers, ...snapshot } = instance.snapshot as JsonObject;
  const unread = instance.phase === "running" ? UNREAD : UNREAD_AFTER_STEPS;
  const fields = Object.entries(snapshot.context as JsonObject)
    .filter(([key]) => !unread.test(key))
    .map(([key, value]) => [key, key === "cancellation" ? true : value]);
  const doubts = Object.entries(stepCallsOf(snapshot) ?? {})
    .filter(([, { unconfirmed }]) => unconfirmed !== undefined)
    .map(([name]) => name);
  const context = Object.fromEntries(fields);
  // The rounds of the steps that the saga has left would otherwise multiply the states after them.
  context.rounds = currentRoundOf(saga, instance);
  // Each wait for several events would otherwise multiply the states after it.
  if (!mayReadResults(saga, instance)) context.results = Object.keys(context.results ?? {}).sort();
  return { ...snapshot, context, stepCalls: doubts.sort() };
}

function currentRoundOf({ steps }: SagaModel, { states, snapshot }: InstanceRecord): number {
  const step = steps.find(({ state }) => isActive(state, states));
  return step
    ? roundOf((snapshot as JsonObject).context, step.betweenRoundsOf ?? step.name).round
    : 1;
}

/** Whether a `when` or a computed time lies ahead. Nothing else depends on which event ended a wait. */
function mayReadResults({ steps }: SagaModel, { states }: InstanceRecord): boolean {
  const at = steps.findIndex(
    ({ state, retryState = state }) => isActive(state, states) || isActive(retryState, states),
  );
  return (
    at >= 0 &&
    steps
      .slice(at + 1)
      .some(
        ({ choiceState, timer }) =>
          choiceState !== undefined || (timer && timer.delayMs === undefined),
      )
  );
}

function chartState(actor: JsonValue | undefined): JsonValue {
  if (!isJsonObject(actor)) return null;
  const {
    actors: _next,
    serial: _serial,
    revive: _revive,
    sagas: _subjects,
    delayed,
    children,
    ...rest
  } = actor;
  const valuesOf = (record: JsonValue | undefined) =>
    Object.entries((record ?? {}) as Readonly<Record<string, JsonObject>>);
  return {
    ...rest,
    children: Object.fromEntries(
      valuesOf(children).map(([id, one]) => [id, chartState(one.snapshot)]),
    ),
    delayed: valuesOf(delayed)
      .map(([, { event }]) => stableStringify(event))
      .sort(),
  };
}

/** Serialize a value independently of its key order. Several times faster than `canonicalJson`. */
function stableStringify(value: JsonValue | undefined): string {
  if (typeof value !== "object" || value === null) return String(JSON.stringify(value));
  if (Array.isArray(value)) return `[${value.map(stableStringify)}]`;
  const fields = Object.entries(value).map(([key, part]) => `${key}:${stableStringify(part)}`);
  return `{${fields.sort()}}`;
}

/** Whether the state at `path` is one of the active leaf `states`, or an ancestor of one. */
export function isActive(path: string, states: readonly string[]): boolean {
  return path === "" || states.some((state) => state === path || state.startsWith(`${path}.`));
}
