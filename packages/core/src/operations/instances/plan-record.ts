import { whyTooLate } from "../../instances/cancel-saga.ts";
import type { JsonObject } from "../../kernel/json.ts";
import { FORMAT_RELEASE } from "../../kernel/release.ts";
import { recordNameOf } from "../../ledger/entries/hand-records.ts";
import type { SagaLedger } from "../../ledger/entries/saga-ledger.ts";
import { isConfirmed } from "../../ledger/ledger-standing.ts";
import { relyingRun } from "../../planner/saga/saga-run.ts";
import { parentKeyOf } from "../../ports/family-members.ts";
import type { HandRecord } from "../../ports/hand-record.ts";
import {
  ANSWER_RESOLUTIONS,
  type LedgerEntry,
  MANUAL_RESOLUTIONS,
} from "../../ports/ledger-entry.ts";
import type { InstanceRecord } from "../../ports/records.ts";
import { runOf } from "../../ports/saga-snapshot.ts";
import { type Settlement, type StepCommit, settleOnly } from "../../ports/step-commit.ts";
import { sagaModelOf } from "../../sagas/saga-model.ts";
import { hasAcceptedCancellation } from "../../sagas/saga-state.ts";
import type { Member, RepairFacts } from "../commands/repair-facts.ts";
import { type Finding, finding } from "../findings.ts";
import { entriesNamed, recordFindings } from "../ledger/record-findings.ts";
import { letterEntryOf } from "../letters/letter-entry.ts";
import { replaceAnswers } from "../letters/plan-resolution.ts";
import {
  type ActionContext,
  commonFindings,
  donePlan,
  type InstancePlan,
  refusedPlan,
  reportOf,
} from "./action-context.ts";
import type { RecordAction } from "./instance-action.ts";

const OLDER_WORKERS = `this database still allows workers that would ignore the record, and compensate the step again; once all are upgraded, run 'sagascope migrate --require ${FORMAT_RELEASE}'`;

/**
 * Record that the effect of a ledger entry was undone by hand. No step runs and no user code is needed, so this works even if
 * no worker has the chart's version any more.
 */
export function planRecord(
  situation: ActionContext<RecordAction>,
  facts: RepairFacts,
): InstancePlan {
  const { env, command, action, instance, read } = situation;
  const [entry] = entriesNamed(read?.ledger ?? [], action.entry);
  const active = activeSagaOf(facts, instance);
  const checks = read
    ? recordFindings(read, action.entry)
    : [finding("Entry", "refusal", "only a saga has a ledger, and this machine is not one")];
  const report = reportOf(situation, [
    ...commonFindings(situation),
    ...(env.canKeepEvents?.() ? [] : [finding("Version", "refusal", OLDER_WORKERS)]),
    ...checks,
    ...(entry && !entry.isSuperseded && active ? stopFindings(active, instance) : []),
  ]);
  if (report.refusals.length > 0 || read === undefined || entry === undefined)
    return refusedPlan(command, report);
  const name = recordNameOf(instance.snapshot, entry);
  const record: HandRecord = {
    step: entry.step,
    by: command.actor,
    at: env.clock.now().toISOString(),
    reason: command.reason ?? "",
    ...(entry.compensation && { followsCompensation: true }),
    ...(isConfirmed(entry) && { hasSucceeded: true }),
  };
  const { machineId, subject } = instance;
  const undoneByHand = { ...read.records.undoneByHand, [name]: record };
  const answered = answerLetters(read, entry);
  const settlements: readonly Settlement[] = [
    ...answered.settlements,
    { kind: "entries-recorded", machineId, subject, undoneByHand },
  ];
  const commit = active
    ? settleOnly(active.instance, settlements, revisionForRecord(active, command.id))
    : settleOnly(instance, settlements);
  const done = { ...report, outcome: "processed" as const, resolves: answered.resolves };
  const detail = { step: entry.step, entry: entry.key ?? entry.step, answer: action.answer };
  return donePlan(command, done, commit, detail);
}

type ActiveSaga = Member & { readonly instance: InstanceRecord };

/** The active saga that depends on an instance's steps: the instance itself or, for a completed child, its nearest active ancestor. */
function activeSagaOf(facts: RepairFacts, instance: InstanceRecord): ActiveSaga | undefined {
  const member = facts.member(instance);
  if (instance.status === "active")
    return member?.chart && sagaModelOf(member.chart) && { ...member, instance };
  const parent = instance.phase === "completed" && facts.member(parentKeyOf(instance))?.instance;
  return parent ? activeSagaOf(facts, parent) : undefined;
}

function stopFindings({ instance, chart }: ActiveSaga, own: InstanceRecord): readonly Finding[] {
  if (instance.phase !== "running" || hasAcceptedCancellation(instance.snapshot)) return [];
  const saga = chart && sagaModelOf(chart);
  const who = instance === own ? "the saga" : `its ancestor '${instance.machineId}'`;
  const advice =
    saga && whyTooLate(saga, instance.snapshot)
      ? "it has passed its pivot, so it cannot be cancelled and must be terminated"
      : "cancel it to undo its other steps";
  const detail = `${who} is running, and will start no further step, although one that it has started may finish: ${advice}`;
  return [finding("Saga", "warning", detail)];
}

/**
 * A new revision of an active saga that only sets `reliesOnOperator`, so that the saga reads its ledger before each call. It
 * also causes a revision conflict for any transition that was planned before the record.
 */
function revisionForRecord({ instance }: ActiveSaga, commandId: string): Partial<StepCommit> {
  const { revision: expectedRevision, chartId, status, phase, states, correlationId } = instance;
  const revision = expectedRevision + 1;
  const stored = runOf(instance.snapshot);
  const run = relyingRun(stored?.revision === expectedRevision ? stored : undefined, revision);
  const snapshot = { ...(instance.snapshot as JsonObject), run };
  const position = { revision, chartId, phase, states, snapshot };
  const cause = { causeKind: "command", causeId: commandId, event: "operator.record" } as const;
  return {
    instance: { ...position, expectedRevision, status, correlationId },
    history: { ...position, ...cause, transitions: [], entered: [] },
    previousSnapshot: instance.snapshot,
  };
}

/** Resolve the entry's dead letter as `undone` too, because the dead letter's state takes precedence over a `HandRecord`. */
function answerLetters(
  read: SagaLedger,
  { deadLetterId }: LedgerEntry,
): { readonly settlements: readonly Settlement[]; readonly resolves: readonly string[] } {
  const found = deadLetterId === undefined ? undefined : letterEntryOf(read, deadLetterId);
  const earlier = found?.letter.resolution;
  if (found === undefined || (earlier && !MANUAL_RESOLUTIONS.includes(earlier)))
    return { settlements: [], resolves: [] };
  const letterId = found.letter.id;
  const resolution = ANSWER_RESOLUTIONS.undone;
  return {
    settlements: [
      { kind: "letter-resolved", letterId, resolution },
      ...replaceAnswers(found, resolution),
    ],
    resolves: [letterId],
  };
}
