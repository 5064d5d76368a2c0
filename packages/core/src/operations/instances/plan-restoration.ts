import { isDeepStrictEqual } from "node:util";
import type { Chart } from "../../charts/chart.ts";
import type { ActiveWork } from "../../instances/active-work.ts";
import { maskKeptErrors } from "../../instances/actors/error-masks.ts";
import { diffContext, snapshotContext } from "../../instances/context-diff.ts";
import { deferredEventsOf, withDeferred, withoutMarks } from "../../instances/deferred-events.ts";
import type { MachineEvent } from "../../instances/machine-events.ts";
import type { PlannedEffect, PlannedTimer, StepResult } from "../../instances/step-result.ts";
import type { JsonObject, JsonValue } from "../../kernel/json.ts";
import { buildStepCommit } from "../../planner/build-step-commit.ts";
import { unusedEventLetters, unusedEventWorkKey } from "../../planner/events/unused-events.ts";
import { positionOf } from "../../planner/instance-letter.ts";
import { keyRevisionOf } from "../../planner/machine-calls.ts";
import type { MachineRuntime } from "../../planner/machines/machine-runtime.ts";
import { identifyMissedEvent } from "../../planner/saga/missed-wait.ts";
import type { EarlierCall, LetterRecord, OpenCall, TimerRecord } from "../../ports/records.ts";
import { missedEventOf } from "../../ports/saga-work-keys.ts";
import type {
  EffectWrite,
  InstancePhase,
  ReplayOrigin,
  Settlement,
  StepCommit,
} from "../../ports/step-commit.ts";
import { sagaModelOf } from "../../sagas/saga-model.ts";
import { type Finding, summarizeFindings } from "../findings.ts";
import { reportedCall } from "../letters/replay-report.ts";
import {
  type ActionContext,
  causeOf,
  donePlan,
  type InstancePlan,
  refusedPlan,
} from "./action-context.ts";
import { cutCalls } from "./cut-calls.ts";
import { type InstanceReport, waitedFor } from "./instance-report.ts";
import { migrationFindings } from "./migration-findings.ts";
import { restorationFindings } from "./restoration-findings.ts";

/** A call to be made in the new revision. */
export interface StartedCall extends PlannedEffect {
  /** The earlier call that this one replaces. The new call is attributed to the same causing envelope. */
  readonly earlier?: EarlierCall;
  /**
   * Whether to reuse the earlier call's idempotency key, so that the service can detect the repeat. Otherwise the call
   * gets a new key.
   */
  readonly keepsKey: boolean;
  readonly replay?: ReplayOrigin;
}

/** Which calls and timers a restoration cancels, keeps or starts. */
export interface WorkChanges {
  readonly starts: readonly StartedCall[];
  readonly ends: readonly OpenCall[];
  readonly keeps: readonly OpenCall[];
  readonly sets: readonly PlannedTimer[];
  readonly endsTimers: readonly TimerRecord[];
  readonly keepsTimers: readonly TimerRecord[];
}

/** A snapshot that is written to an instance directly, without a step. */
export interface Restoration {
  readonly runtime: MachineRuntime;
  /** For a migration: the chart that the instance leaves, whose code may be missing. */
  readonly formerChart?: Chart;
  readonly snapshot: JsonValue;
  readonly standing: ActiveWork;
  /** The event name shown in the timeline. */
  readonly event: string;
  /** The instance's new phase; derived from the states if absent. */
  readonly phase?: InstancePhase;
  readonly turnover: WorkChanges;
  /** Further checks, which are reported only if the pivot and the family allow the restoration. */
  readonly findings?: readonly Finding[] | undefined;
  /** Dead letters to resolve, in addition to those of cancelled calls. */
  readonly letters: readonly LetterRecord[];
  /** The resolution recorded on all of these dead letters. */
  readonly resolution: string;
}

/**
 * Write a snapshot to an instance as a new revision; history is never rewritten. No state is entered, so no action
 * runs. Nothing is published, except that a saga request that is awaited again has its command sent again.
 */
export function planRestoration(
  situation: ActionContext,
  unchecked: InstanceReport,
  restoration: Restoration,
  detail: JsonObject,
): InstancePlan {
  const { env, command, instance, work } = situation;
  const { runtime, standing, letters, resolution } = restoration;
  const turnover = keepingItems(restoration.turnover);
  const base = checkedReport(situation, unchecked, { ...restoration, turnover });
  if (base.refusals.length > 0) return refusedPlan(command, base);
  const cut = cutCalls(turnover.ends, work.letters, resolution);
  const settlements: readonly Settlement[] = [
    ...cut.settlements,
    ...letters.map(({ id }) => ({ kind: "letter-resolved" as const, letterId: id, resolution })),
  ];
  const commit = commitOf(situation, withoutReportedEvents(situation, restoration), settlements);
  const show = (value: JsonValue) => env.capture.shown.redact(value, instance.machineId).value;
  const contextBefore = snapshotContext(maskKeptErrors(instance.snapshot));
  const report: InstanceReport = {
    ...base,
    outcome: "processed",
    machineVersion: runtime.version,
    after: { states: standing.states, status: standing.status },
    effects: commit.effects.map(reportedCall),
    publications: commit.events.map(({ envelope: { type, data } }) => ({
      type,
      data: show((data ?? null) as JsonValue),
    })),
    timers: turnover.sets.map(({ label, delayMs }) => ({ label, delayMs })),
    contextChanges: diffContext(
      show(contextBefore),
      show(maskKeptErrors(standing.context, restoration.snapshot)),
    ),
    ended: waitedFor(turnover.ends, turnover.endsTimers),
    kept: waitedFor(turnover.keeps, turnover.keepsTimers),
    resolves: [...new Set([...cut.letters, ...letters.map(({ id }) => id)])],
  };
  return donePlan(command, report, commit, detail);
}

/**
 * Remove from a restoration the deferred and kept events that may have become dead letters since the restored revision.
 * An operator may refund or replay those at any time, so the instance must not use them too. A kept event is restored
 * only if the instance still holds it.
 */
function withoutReportedEvents(
  { instance, past }: ActionContext,
  restoration: Restoration,
): Restoration {
  const letters = past?.letters ?? [];
  const held = instance.status === "active" ? deferredEventsOf(instance.snapshot) : [];
  const isReported = (event: MachineEvent): boolean =>
    letters.some(
      (one) =>
        one.workKey === unusedEventWorkKey(instance, event) ||
        missedEventOf(one)?.eventDigest === identifyMissedEvent(instance, event).eventDigest,
    );
  const deferred = deferredEventsOf(restoration.snapshot).filter((event) =>
    event.kept
      ? held.some(({ kept }) => kept?.timerRef === event.kept?.timerRef)
      : !isReported(event),
  );
  return withDeferred(restoration, deferred);
}

function checkedReport(
  situation: ActionContext,
  report: InstanceReport,
  { runtime, formerChart, standing, phase, turnover, findings: further = [] }: Restoration,
): InstanceReport {
  const { action, instance, lookup } = situation;
  const own = lookup.kind === "found" ? lookup.runtime : runtime;
  const keepsCompensating = phase === "compensating" && instance.phase !== "completed";
  const { starts } = turnover;
  const isRetry =
    report.fromRevision === instance.revision - 1 &&
    starts.length > 0 &&
    starts.every(({ keepsKey }) => keepsKey);
  const ofMove = restorationFindings(situation, {
    from: { saga: formerChart ? sagaModelOf(formerChart) : own.saga, states: instance.states },
    to: { saga: runtime.saga, states: standing.states },
    ends: turnover.ends,
    isRerun: report.fromRevision !== undefined && !keepsCompensating,
    // A resume of the failed call alone keeps its key, and so its child.
    hasChildren: runtime.definition.logic.children !== undefined && !isRetry,
  });
  const ofCharts = formerChart
    ? migrationFindings(situation, formerChart, runtime.compiled.chart, standing.states, turnover)
    : [];
  const findings = [...ofMove, ...ofCharts];
  const isRefused = findings.some(({ weight }) => weight === "refusal");
  const { checks, refusals, warnings } = summarizeFindings(
    // Force is not offered where it would not help.
    isRefused ? findings.filter(({ weight }) => weight !== "forcible") : [...findings, ...further],
    action.kind === "migrate" && action.force === true,
  );
  return {
    ...report,
    checks: [...report.checks, ...checks],
    refusals,
    warnings: [...report.warnings, ...warnings],
  };
}

function commitOf(
  situation: ActionContext,
  restoration: Restoration,
  settlements: readonly Settlement[],
): StepCommit {
  const { env, instance } = situation;
  const { runtime, event, phase, turnover } = restoration;
  const cause = causeOf(situation, event);
  const step = stepOf(restoration);
  const { subject } = instance;
  const repeatedKeys = new Map(
    turnover.starts.flatMap(({ ref, keepsKey, earlier }) =>
      keepsKey && earlier !== undefined ? [[ref, earlier.idempotencyKey]] : [],
    ),
  );
  const commit = buildStepCommit(env, runtime, subject, instance, step, cause, settlements, {
    repeatedKeys,
  });
  const known = phase === undefined ? {} : { phase };
  const starts = new Map(turnover.starts.map((call) => [call.ref, call]));
  return {
    ...commit,
    ...(commit.instance === undefined ? {} : { instance: { ...commit.instance, ...known } }),
    ...(commit.history === undefined ? {} : { history: { ...commit.history, ...known } }),
    effects: commit.effects.map((effect) => ({
      ...effect,
      ...inheritedFields(runtime, effect, starts.get(effect.ref)),
    })),
    deadLetters: [...commit.deadLetters, ...droppedEventLetters(situation, restoration)],
  };
}

/** The items of a `forEach` are kept if their group is kept, although the chart does not declare them. */
function keepingItems(turnover: WorkChanges): WorkChanges {
  const kept = new Set<unknown>(turnover.keeps.map(({ id }) => id));
  const isKeptItem = ({ call }: OpenCall) => kept.has(call.forEach?.groupId);
  return {
    ...turnover,
    keeps: [...turnover.keeps, ...turnover.ends.filter(isKeptItem)],
    ends: turnover.ends.filter((call) => !isKeptItem(call)),
  };
}

/**
 * Create dead letters for the instance's deferred events that are missing from the restored snapshot. A finished
 * instance needs none, because its deferred events are already dead letters.
 */
function droppedEventLetters(
  { env, instance }: ActionContext,
  { runtime, snapshot }: Restoration,
): StepCommit["deadLetters"] {
  if (instance.status !== "active") return [];
  const restored = deferredEventsOf(snapshot).map(withoutMarks);
  const dropped = deferredEventsOf(instance.snapshot).filter(
    (event) => !restored.some((other) => isDeepStrictEqual(withoutMarks(event), other)),
  );
  const why = "an operator returned the instance to an earlier revision";
  return unusedEventLetters(
    env,
    runtime,
    { ...positionOf(instance), status: "active" },
    dropped,
    why,
  );
}

/** The fields that a call inherits from the earlier call that it replaces. */
function inheritedFields(
  { saga }: MachineRuntime,
  effect: EffectWrite,
  call: StartedCall | undefined,
): Partial<EffectWrite> {
  if (call?.earlier === undefined) return {};
  const { causeEventId, causeDepth } = call.earlier;
  const { correlationId } = call.earlier.call;
  const ofKey = saga === undefined && call.keepsKey && { keyRevision: keyRevisionOf(call.earlier) };
  return {
    causeEventId,
    causeDepth,
    call: { ...effect.call, ...(correlationId && { correlationId }), ...ofKey },
    ...(call.replay && { replay: call.replay }),
  };
}

/** Represent the restoration as a step that entered no state. */
function stepOf({ snapshot, standing, turnover }: Restoration): StepResult {
  const { status, states, tags, context } = standing;
  return {
    snapshot,
    status,
    states,
    tags,
    context,
    transitions: [],
    entered: [],
    exited: [],
    effects: turnover.starts.map(
      ({ earlier: _earlier, keepsKey: _keepsKey, replay: _replay, ...effect }) => effect,
    ),
    stoppedEffects: [],
    timers: turnover.sets,
    stoppedTimers: turnover.endsTimers.map(({ ref }) => ref),
    publications: [],
  };
}
