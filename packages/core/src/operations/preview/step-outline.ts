import type { ChartGraph } from "../../charts/graph.ts";
import { maskKeptErrors } from "../../instances/actors/error-masks.ts";
import { asTreeSnapshot } from "../../instances/actors/tree-snapshot.ts";
import { deferredEventsOf } from "../../instances/deferred-events.ts";
import type { MachineEvent } from "../../instances/machine-events.ts";
import type { StepResult } from "../../instances/step-result.ts";
import { cloneJson, type JsonObject, type JsonValue } from "../../kernel/json.ts";
import { describeThrown } from "../../kernel/thrown.ts";
import { toJsonValue } from "../../kernel/to-json-value.ts";
import type { MachineRuntime } from "../../planner/machines/machine-runtime.ts";
import { itemGroupOf } from "../../planner/saga/item-groups.ts";
import { isCancelAfterTimer } from "../../ports/cancel-after.ts";
import type { EffectWrite, HistoryWrite } from "../../ports/step-commit.ts";
import type { RecordedStep } from "./preview-source.ts";

/**
 * The tolerance when comparing a pending timer's delay, which is inexact because it is the difference between two
 * readings of the database's clock.
 */
const PENDING_TOLERANCE_MS = 100;

/** Matches the part of a ref that XState generates for an actor spawned or invoked without an id. */
const GENERATED_ID = /(^|\/)(x:|\d+\.)/;

/** The results of a step in one shape, whether it was recorded or planned. Leaves out the engine's own bookkeeping. */
export interface StepOutline {
  readonly states: readonly string[];
  readonly calls: Readonly<Record<string, { readonly service: string }>>;
  /** Keyed by the ref of a `forEach`: its item count, and its first items by index. */
  readonly items?: JsonValue;
  /** By state: the labels of the `after` timers that the step set. */
  readonly timers: Readonly<Record<string, readonly string[]>>;
  /** By label: the delays of pending timers, where the two steps disagree. */
  readonly delaysMs?: Readonly<Record<string, number>>;
  readonly events?: readonly { readonly type: string; readonly data?: JsonValue }[];
  readonly phase: string;
  readonly context?: JsonValue;
  readonly output?: JsonValue;
  readonly deferred: readonly MachineEvent[];
  /** XState machines only: child actors, and delayed events with their delays. */
  readonly children?: JsonValue;
  readonly delayed?: JsonValue;
}

/** The labels of each state's `after` timers, for the states that have any. */
export type AfterTimers = readonly (readonly [state: string, labels: readonly string[]])[];

export function afterTimersOf({ states }: ChartGraph): AfterTimers {
  return states
    .filter(({ afters }) => afters.length > 0)
    .map(({ path, afters }) => [path, afters.toSorted()]);
}

/**
 * Build a step's outline. The step's timers are derived from its chart, because a timer leaves no row once it has fired
 * or was cancelled.
 */
export function outlineOf(
  step: Pick<HistoryWrite, "revision" | "entered" | "states" | "phase" | "snapshot">,
  afters: AfterTimers,
  calls: readonly Pick<EffectWrite, "ref" | "src" | "call">[],
  events: StepOutline["events"],
): StepOutline {
  const { states, phase, snapshot } = step;
  const { status, context, output, children, delayed } = snapshot as JsonObject;
  const isSet = (state: string): boolean =>
    state === ""
      ? step.revision === 1
      : step.entered.includes(state) &&
        states.some((leaf) => leaf === state || leaf.startsWith(`${state}.`));
  return {
    states,
    calls: callsOf(calls),
    timers: Object.fromEntries(status === "active" ? afters.filter(([state]) => isSet(state)) : []),
    events,
    phase,
    context,
    output,
    deferred: deferredEventsOf(snapshot)
      .filter(({ kept }) => !kept)
      .map(({ type, payload }) => ({ type, payload })),
    children: asTreeSnapshot(snapshot) === undefined ? undefined : children,
    delayed,
  };
}

/** Calls keyed by ref, or by service if XState generated the ref. */
function callsOf(
  calls: readonly Pick<EffectWrite, "ref" | "src" | "call">[],
): StepOutline["calls"] {
  const isNamed = ({ ref, call }: (typeof calls)[number]) =>
    call.actor === undefined || !GENERATED_ID.test(ref);
  const refs = calls.toSorted((one, other) =>
    one.ref.localeCompare(other.ref, "en", { numeric: true }),
  );
  const counts = new Map(calls.filter(isNamed).map(({ ref }) => [ref, 1]));
  return Object.fromEntries(
    refs.map((one) => {
      const { ref, src, call } = one;
      const outline = { service: src, input: call.input, params: call.params };
      if (isNamed(one)) return [ref, outline];
      const nth = (counts.get(src) ?? 0) + 1;
      counts.set(src, nth);
      return [nth === 1 ? src : `${src} (${nth})`, outline];
    }),
  );
}

/** The recorded and the planned delays of the step's pending timers; undefined if they agree. */
export function differingDelays(
  recorded: RecordedStep,
  { timers }: StepResult,
): readonly [Record<string, number>, Record<string, number>] | undefined {
  // A run keeps the `cancelAfterMs` that it started with.
  const ofChart = recorded.timers.filter((timer) => !isCancelAfterTimer(timer));
  const differing = ofChart.flatMap(({ ref, label, delayMs }) => {
    const planned = timers.find((timer) => timer.ref === ref)?.delayMs;
    const isSame = planned !== undefined && Math.abs(planned - delayMs) <= PENDING_TOLERANCE_MS;
    return isSame ? [] : [{ label, delayMs, planned }];
  });
  if (differing.length === 0) return undefined;
  return [
    Object.fromEntries(differing.map(({ label, delayMs }) => [label, delayMs])),
    Object.fromEntries(
      differing.flatMap(({ label, planned }) => (planned === undefined ? [] : [[label, planned]])),
    ),
  ];
}

/** The recorded and the planned items of the step's `forEach` calls; undefined if none had started. */
export function itemsOf(
  runtime: MachineRuntime,
  recorded: RecordedStep,
  planned: readonly EffectWrite[],
): readonly [JsonObject, JsonObject] | undefined {
  const was: Record<string, JsonValue> = {};
  const now: Record<string, JsonValue> = {};
  for (const { id, ref, itemCount } of recorded.calls) {
    const effect = itemCount === null ? undefined : planned.find((one) => one.ref === ref);
    const select = effect && itemGroupOf(runtime, effect.src)?.select;
    if (effect === undefined || select === undefined) continue;
    const items = recorded.items.flatMap(({ call: { forEach, input } }) =>
      forEach?.groupId === id ? [[forEach.index, input] as const] : [],
    );
    was[ref] = { count: itemCount, ...Object.fromEntries(items) };
    try {
      const selected = toJsonValue(select({ context: cloneJson(effect.call.context) as never }));
      now[ref] = Array.isArray(selected)
        ? { count: selected.length, ...Object.fromEntries(items.map(([at]) => [at, selected[at]])) }
        : "not an array";
    } catch (error) {
      now[ref] = `throws ${describeThrown(error).name}`;
    }
  }
  return Object.keys(was).length === 0 ? undefined : [was, now];
}

/** An outline as plain JSON. If `snapshots` are given, the errors stored in them are masked. */
export function outlineJson(outline: StepOutline, ...snapshots: readonly JsonValue[]): JsonValue {
  const json: JsonValue = JSON.parse(JSON.stringify(outline));
  return snapshots.reduce((left, snapshot) => maskKeptErrors(left, snapshot), json);
}
