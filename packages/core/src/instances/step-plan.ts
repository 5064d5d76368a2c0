import type { CompiledMachine } from "../charts/compile-chart.ts";
import type { GraphPublication } from "../charts/graph.ts";
import { END_EVENT_FIELDS } from "../charts/publish-declaration.ts";
import { isMarkedPureLogic } from "../charts/pure-logic.ts";
import type { Assigner } from "../charts/witness.ts";
import { cloneJson, type JsonObject, type JsonValue } from "../kernel/json.ts";
import { toStoredJson } from "../kernel/lost-values.ts";
import { findMaskedParts, withoutParts } from "../kernel/omit-masked.ts";
import { readJson } from "../kernel/read-json.ts";
import { isCachedResult } from "../kernel/result-texts.ts";
import { shareJson } from "../kernel/share-json.ts";
import { toJsonValue } from "../kernel/to-json-value.ts";
import { hasSagaLogic } from "../sagas/saga-model.ts";
import { snapshotOf } from "./configuration.ts";
import { chartEventName, type EngineEvent, type MachineEvent } from "./machine-events.ts";
import type { ContextOperation, MicrostepPublications, StepPlan } from "./step-plan-types.ts";
import type { PlannedEffect, Publication, StepResult } from "./step-result.ts";

/**
 * The context and event that a cached plan is replayed with. If the context is frozen, the engine created it and froze
 * it deeply, so the result can share its parts.
 */
export interface ReplayStart {
  readonly context: JsonObject;
  readonly event: EngineEvent & { readonly input?: JsonValue };
}

/** Whether every assign among `acts` is marked as pure. */
export function arePure(acts: readonly ContextOperation[]): boolean {
  return acts.every((act) => act.kind === "announce" || isMarkedPureLogic(act.action.assignment));
}

/**
 * Replay a cached step plan.
 *
 * @throws any error from an assign
 * @throws {InvalidJsonError} if the context cannot be written as JSON
 */
export function replay(machine: CompiledMachine, plan: StepPlan, start: ReplayStart): StepResult {
  const { next } = plan;
  const run = createContextRun(machine, plan, start);
  const publications: Publication[] = [];
  for (const act of plan.acts) {
    if (act.kind === "assign") run.assign(act);
    else publications.push(...announce(machine, act.announced, run.context(), run.json));
  }
  const context = run.json();
  return {
    snapshot: snapshotOf(next, context),
    status: next.parts.status === "done" ? "done" : "active",
    states: next.states,
    tags: next.tags,
    context,
    transitions: plan.transitions,
    entered: plan.entered,
    exited: plan.exited,
    effects: effectsOf(machine, plan, start.event),
    stoppedEffects: plan.stoppedEffects,
    timers: plan.timers,
    stoppedTimers: plan.stoppedTimers,
    publications,
  };
}

/** Build a microstep's publications from its context. `json` returns the context as JSON. */
export function announce(
  machine: CompiledMachine,
  { transitions, states }: MicrostepPublications,
  context: object,
  json: () => JsonObject,
): Publication[] {
  return [
    ...transitions.map((publication) => transitionPublication(publication, context)),
    ...states.map(({ publishes, path, results }) => ({
      type: publishes ?? path,
      ...stateData(machine, results ? endEventData(context, results) : json()),
      source: "state" as const,
    })),
  ];
}

/** A saga's end event leaves its masked fields out. Other charts keep the masks, as xstate-statemachine specifies. */
function stateData(
  { internals, logic }: CompiledMachine,
  context: JsonObject,
): Pick<Publication, "data" | "omitted" | "unmasked"> {
  const data = internals.redact(context);
  if (data === context) return { data };
  const omitted = hasSagaLogic(logic) ? findMaskedParts(context, data) : [];
  if (omitted.length === 0) return { data, unmasked: context };
  return { data: withoutParts(data, omitted), omitted, unmasked: context };
}

/** The other results are left out before anything is copied or masked, because they may be large. */
function endEventData(context: object, names: readonly string[]): JsonObject {
  const pick = (from: object, keys: readonly string[]): object =>
    Object.fromEntries(Object.entries(from).filter(([key]) => keys.includes(key)));
  const results = pick((context as { readonly results?: object }).results ?? {}, names);
  return toJsonValue({ results, ...pick(context, END_EVENT_FIELDS) }) as JsonObject;
}

function transitionPublication(
  { type, fields, dataFrom }: GraphPublication,
  context: object,
): Publication {
  const own = context as Record<string, unknown>;
  if (dataFrom !== undefined) {
    const data = toStoredJson(Object.hasOwn(own, dataFrom) ? own[dataFrom] : null, dataFrom);
    return { type, data, dataFrom, source: "transition" };
  }
  if (fields === null) return { type, source: "transition" };
  const data = fields.map((field) => [field, Object.hasOwn(own, field) ? own[field] : null]);
  return {
    type,
    data: toStoredJson(Object.fromEntries(data), `data of event '${type}'`),
    source: "transition",
  };
}

/** The event that triggered a service call or side effect, with its type converted to the name that the chart uses. */
export function triggeringEventOf(
  machine: CompiledMachine,
  event: EngineEvent & { readonly input?: JsonValue },
): MachineEvent {
  const type = chartEventName(event.type, machine.internals.timers);
  const payload = event.payload ?? event.output ?? event.error ?? event.input;
  if (payload === undefined) return { type };
  return { type, payload: isCachedResult(payload) ? payload : toJsonValue(payload) };
}

function effectsOf(
  machine: CompiledMachine,
  { effects }: StepPlan,
  event: ReplayStart["event"],
): readonly PlannedEffect[] {
  if (effects.length === 0) return [];
  const trigger = triggeringEventOf(machine, event);
  return effects.map(({ effect, usesStepEvent }) =>
    usesStepEvent ? { ...effect, event: trigger } : effect,
  );
}

/**
 * Copy the context for user logic, which may mutate it. A frozen context is known to be JSON, so the copy can share its
 * strings and skip serialization.
 */
export function copyContext(context: JsonObject): JsonObject {
  return Object.isFrozen(context) ? cloneJson(context) : readJson(JSON.stringify(context));
}

/** Tracks the context during a replay. Logic that is not marked pure works on copies. */
function createContextRun(machine: CompiledMachine, plan: StepPlan, start: ReplayStart) {
  const { self } = machine.internals;
  const hasAssigns = plan.acts.some(({ kind }) => kind === "assign");
  const needsCopy = hasAssigns && !plan.isPure;
  const event = needsCopy ? cloneJson(start.event as never) : start.event;
  let context = needsCopy ? copyContext(start.context) : start.context;
  const isFrozen = Object.isFrozen(start.context);
  let written: JsonObject | undefined = isFrozen && !hasAssigns ? start.context : undefined;

  return {
    assign(act: Extract<ContextOperation, { readonly kind: "assign" }>) {
      const args = {
        context,
        event: act.event === undefined ? event : cloneJson(act.event as never),
        spawn: refuseSpawn,
        self,
        system: self.system,
      };
      context = Object.assign({}, context, changeOf(act, args));
      written = undefined;
    },
    context: () => context,
    json(): JsonObject {
      written ??= shareJson(context, isFrozen ? start.context : {});
      return written;
    },
  };
}

function changeOf(
  { action: { assignment }, params }: Extract<ContextOperation, { kind: "assign" }>,
  args: object,
) {
  if (typeof assignment === "function") return assignment(args, params) as object;
  const fields = Object.keys(assignment).map((key) => {
    const change = assignment[key];
    return [key, typeof change === "function" ? (change as Assigner)(args, params) : change];
  });
  return Object.fromEntries(fields);
}

/** Stands in for the `spawn` function that an `assign` receives, and always throws. */
export function refuseSpawn(): never {
  throw new TypeError("spawn() inside assign() is not supported; use invoke, or spawnChild()");
}
