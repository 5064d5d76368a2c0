import { redactEnvelope, wireOf } from "../../dead-letters/build-letter.ts";
import { envelopeWorkKey } from "../../dead-letters/envelope-work-key.ts";
import type { NewDeadLetter } from "../../dead-letters/letter.ts";
import type { MessageVersion } from "../../dead-letters/letter-edits.ts";
import type { StoredReceipt } from "../../inbox/receipt.ts";
import type { SealKeyRing } from "../../kernel/seal/seal-key-ring.ts";
import { versionOf } from "../../planner/machines/machine-runtime.ts";
import type { Plan } from "../../planner/plan.ts";
import { planDelivery } from "../../planner/plan-delivery.ts";
import type { PlanEnvironment } from "../../planner/plan-environment.ts";
import type { UndoFacts } from "../../planner/saga/decide-undo.ts";
import type { DecodedEnvelope, Dedup } from "../../planner/work/delivery-work.ts";
import type { FirstStart } from "../../ports/first-start.ts";
import type { PreStartEvent } from "../../ports/kept-events.ts";
import type { CommandRecord, InstanceRecord, LetterRecord } from "../../ports/records.ts";
import type { Settlement, StepCommit } from "../../ports/step-commit.ts";
import { describeStep } from "../describe-step.ts";
import { finding, summarizeFindings } from "../findings.ts";
import { statesText } from "../instances/action-context.ts";
import { checkReplay, type ReplayOriginal } from "./check-replay.ts";
import type { Performed, Prepared, Proposal } from "./conclude.ts";
import type { LetterEdit } from "./edited-original.ts";
import {
  choosesVersion,
  EDIT_IS_STORED,
  editFindings,
  REPLAYED_EDITED,
  secondVersionFindings,
  storeVersion,
  withChosenVersion,
  withFurtherEdit,
  withOriginal,
} from "./message-version.ts";
import { openOriginal } from "./open-original.ts";
import type { ReplayTarget } from "./replay-destination.ts";
import type { ReplayOutcome, ReplayReport } from "./replay-report.ts";

/** An envelope's dead letter, with everything loaded to plan its replay. */
export interface EnvelopeReplay {
  readonly command: CommandRecord;
  readonly letter: LetterRecord;
  readonly original: ReplayOriginal;
  /** The decoded envelope; undefined if there is no original. */
  readonly decoded: DecodedEnvelope | undefined;
  /** The machine that dead-lettered the envelope, or the machine that its type is now routed to. */
  readonly target: ReplayTarget;
  /** The dead letter's subject, unless an edit has given a second start another. */
  readonly subject: string;
  readonly instance: InstanceRecord | undefined;
  readonly receipt: StoredReceipt | undefined;
  readonly firstStart?: FirstStart | undefined;
  /** See `PlanningData.undo`. */
  readonly undo?: UndoFacts | undefined;
  readonly dedup: Dedup;
  /** See `LoadedWork.keyTag`. */
  readonly keyTag?: string | undefined;
  /** See `LoadedWork.preStartEvents`. */
  readonly preStartEvents?: readonly PreStartEvent[] | undefined;
  /** See `equalsEarlierEvent`. */
  readonly isCopy?: boolean;
  /** The edit applied to the envelope before the replay. */
  readonly edit?: LetterEdit;
  readonly keys: SealKeyRing | undefined;
}

const COPY_TEXT =
  "the saga has already received an event with the same data, and may have compensated it: resolve the dead letter if this is a repeat";

const OUTCOMES: Readonly<Record<Plan["outcome"], ReplayOutcome>> = {
  processed: "processed",
  duplicate: "duplicate",
  ignored: "ignored",
  retry: "dead_lettered",
  dead_lettered: "dead_lettered",
  held: "refused",
};

/**
 * Run a dead letter's envelope through the production planner, on the current chart and snapshot. A dry run is the same
 * plan without its commit. There is a single attempt: a replay that fails adds an occurrence to its dead letter.
 */
export function planEnvelopeReplay(env: PlanEnvironment, replay: EnvelopeReplay): Proposal {
  const { command, letter, original, decoded, target } = replay;
  const second = secondVersionFindings(command, letter);
  // With a receipt, the replay is a duplicate and changes nothing.
  const unlessDuplicate = replay.receipt === undefined ? second : [];
  const findings = [
    ...checkReplay(env, { ...replay, letter: withChosenVersion(command, letter) }),
    ...(second.length > 0 ? unlessDuplicate : editFindings(command, letter)),
    ...(replay.isCopy ? [finding("Event", "forcible", COPY_TEXT)] : []),
    ...(replay.edit?.warnings ?? []).map((warning) => finding("Request", "warning", warning)),
  ];
  if (original.kind === "none" || !decoded || target.kind === "none") return { findings };
  return {
    findings,
    prepare: (checked) =>
      prepareStep(env, replay, { text: original.text, decoded, target }, checked),
  };
}

interface Deliverable {
  readonly text: string;
  readonly decoded: DecodedEnvelope;
  readonly target: Extract<ReplayTarget, { readonly kind: "machine" }>;
}

function prepareStep(
  env: PlanEnvironment,
  replay: EnvelopeReplay,
  { text, decoded, target }: Deliverable,
  { checks }: ReplayReport,
): Prepared {
  const { command, letter, subject, edit } = replay;
  const plan = planDelivery(
    env,
    {
      decoded,
      delivery: {
        sink: target.machine,
        subject,
        topic: letter.topic ?? "",
        envelope: text,
        event: target.event,
        attempts: 0,
        errors: [],
      },
      instance: replay.instance,
      receipt: replay.receipt,
      firstStart: replay.firstStart,
      undo: replay.undo,
      dedup: replay.dedup,
      keyTag: replay.keyTag,
      preStartEvents: replay.preStartEvents,
      isReplay: true,
      attemptsMax: 1,
      allowsMasked: true,
    },
    { done: [], retry: () => [] },
  );
  if (plan.droppedEvent !== undefined) {
    const lookup = versionOf(env.machines, { machineId: target.machine, ...replay.instance });
    const { instance } = replay;
    const problem = !instance
      ? `'${subject}' has not been started, and '${plan.droppedEvent}' does not start it`
      : instance.status === "active"
        ? `the instance does not take '${plan.droppedEvent}' in ${statesText({ lookup }, instance.states)}`
        : `the instance has ended, and no longer takes '${plan.droppedEvent}'`;
    const why = `${problem}, so a replay would drop the event: resolve the dead letter if the event is no longer needed`;
    return refuseStep(target.machine, checks, why);
  }
  // The dead letter stays with its old subject, so it cannot record a failure under the new one.
  if (subject !== letter.subject && plan.outcome !== "processed" && plan.outcome !== "duplicate") {
    const why = plan.error?.message ?? plan.why ?? "the machine ignores the event";
    return refuseStep(target.machine, checks, `'${subject}' would not be started: ${why}`);
  }
  // A successful replay within a bulk job reports only its outcome: the step is in the instance's history, and
  // describing it again is expensive.
  const isRoutine =
    !command.dryRun && command.parameters.jobId !== undefined && plan.outcome === "processed";
  const prediction = {
    outcome: OUTCOMES[plan.outcome],
    machineId: target.machine,
    subject,
    ...(plan.why === undefined ? {} : { refusals: [plan.why] }),
    ...(edit && { edit: { envelopeId: edit.envelope.id, changes: edit.changes } }),
    ...(isRoutine
      ? { checks: checks.filter(({ ok }) => !ok) }
      : describeStep(env, target.machine, replay.instance, plan)),
  };
  return { prediction, perform: (report) => performStep(env, replay, plan, report) };
}

/** Refuse a replay for a reason that only its planned step shows. */
function refuseStep(machineId: string, checks: ReplayReport["checks"], why: string): Prepared {
  const refused = summarizeFindings([finding("Event", "refusal", why)], false);
  const all = [...checks, ...refused.checks];
  return {
    prediction: { outcome: "refused", machineId, checks: all, refusals: refused.refusals },
    perform: () => ({}),
  };
}

function performStep(
  env: PlanEnvironment,
  replay: EnvelopeReplay,
  { outcome, commit }: Plan,
  report: ReplayReport,
): Performed {
  const isResolved = outcome === "processed" || outcome === "duplicate";
  const detail = {
    forced: replay.command.force,
    warnings: report.warnings,
    ...(report.edit === undefined
      ? {}
      : { edit: JSON.parse(JSON.stringify(report.edit)), ...EDIT_IS_STORED }),
  };
  const events = [...recordOf(replay, report), ...(commit?.events ?? [])];
  // If both versions have taken effect, the dead letter keeps showing the edit.
  const keepsEdit = isResolved && secondVersionFindings(replay.command, replay.letter).length > 0;
  const version = keepsEdit ? [] : versionToStore(env, replay);
  const settlements = [...(commit?.settlements ?? []), ...version];
  const deadLetters = (commit?.deadLetters ?? []).map((one) => asOccurrence(replay, one));
  return {
    resolves: isResolved
      ? { resolution: isEdited(replay) ? REPLAYED_EDITED : "replayed" }
      : undefined,
    writes: { ...commit, events, settlements, deadLetters, audit: [] },
    audit: { detail },
  };
}

function isEdited({ command, letter, edit }: EnvelopeReplay): boolean {
  return (edit ?? withChosenVersion(command, letter).edit) !== undefined;
}

/** An edited envelope has its own id, but its failure belongs to the dead letter that holds it. */
function asOccurrence(replay: EnvelopeReplay, failure: NewDeadLetter): NewDeadLetter {
  const { letter, decoded } = replay;
  const isOwn =
    decoded?.kind === "decoded" &&
    failure.workKey === envelopeWorkKey(decoded.envelope) &&
    failure.consumer === letter.consumer;
  return isOwn && isEdited(replay) ? { ...failure, workKey: letter.workKey } : failure;
}

/** An edit is stored even if it succeeds, so that another replay is a duplicate of it, and does not apply the original too. */
function versionToStore(
  { capture }: PlanEnvironment,
  { command, letter, original: sent, edit, keys }: EnvelopeReplay,
): readonly Settlement[] {
  const hasOtherVersion = (edit ?? letter.edit ?? letter.unstoredEdit) !== undefined;
  if (!choosesVersion(command) || !hasOtherVersion || sent.kind === "none") return [];
  const sealed = (version: ReplayOriginal): MessageVersion["sealed"] =>
    version.kind === "original"
      ? capture.seal(Buffer.from(version.text), letter.id)?.sealed
      : undefined;
  const first = withOriginal(letter);
  const { redactedEnvelope, redactedPaths } = first;
  // The original is sealed again, so that both versions have the key that `seal_key_id` names.
  const original = { redactedEnvelope, redactedPaths, sealed: sealed(openOriginal(first, keys)) };
  if (edit === undefined) return [storeVersion(letter, original)];
  const chosen = withChosenVersion(command, letter);
  const shown = redactEnvelope(
    wireOf(sent.text) ?? null,
    letter.machineId ?? letter.consumer,
    capture,
  );
  const isWhole = sent.kind === "original" || chosen.redactedPaths.length === 0;
  const message = {
    redactedEnvelope: shown.value,
    redactedPaths: isWhole ? shown.paths : [...new Set([...chosen.redactedPaths, ...shown.paths])],
    sealed: isWhole ? sealed({ kind: "original", text: sent.text }) : undefined,
  };
  const kept = { ...original, sealed: original.sealed ?? first.sealed };
  return [storeVersion(letter, message, withFurtherEdit(chosen.edit, command, kept))];
}

/**
 * The event row for an edited envelope, which is a new event. It is recorded on a topic without subscribers, because
 * only the replay's target machine should receive it.
 */
function recordOf({ edit, letter }: EnvelopeReplay, report: ReplayReport): StepCommit["events"] {
  if (edit === undefined) return [];
  const revision = (report.before?.revision ?? 0) + 1;
  return [{ topic: `${letter.topic ?? ""}.edited`, revision, envelope: edit.envelope }];
}
