import type { JsonObject } from "../../kernel/json.ts";
import { keyHistoryOf } from "../../ledger/key-history.ts";
import { reports } from "../../ledger/outcome-reports.ts";
import { stepHistoryOf } from "../../ledger/step-history/step-history.ts";
import type { MachineRuntime } from "../../planner/machines/machine-runtime.ts";
import { withQueue } from "../../planner/queue-call.ts";
import { childFieldOf } from "../../planner/saga/child-links.ts";
import { isItem, stepOfItem } from "../../planner/saga/item-groups.ts";
import { lookupMarkOf } from "../../planner/saga/key-policy.ts";
import type { CommandRecord, EarlierCall, LetterRecord } from "../../ports/records.ts";
import type { EffectWrite } from "../../ports/step-commit.ts";
import { callLabel } from "../../sagas/call-labels.ts";
import type { ModelCompensation } from "../../sagas/saga-model.ts";
import { SAGA_STATES } from "../../sagas/saga-names.ts";
import { type Finding, finding } from "../findings.ts";
import { checkedFieldOf, checkKeys, isChecked, repeatByCall } from "../keys/check-keys.ts";
import { successorOf } from "../ledger/answer-findings.ts";
import type { Planning } from "../operation-dependencies.ts";
import { loadAbandonedCall } from "./abandoned-call.ts";
import { IN_FLIGHT, type Proposal } from "./conclude.ts";
import { findLetterEntry, type LetterEntry, pendingFindings } from "./letter-entry.ts";
import { type ReplayUndo, replayUndoOf } from "./replay-undo.ts";
import { undoFindings } from "./undo-findings.ts";

const STAYS_OPEN =
  "this repeats a compensation that may have run before the step's latest success, so the dead letter stays open: afterwards, check whether the step is still in effect";

/** A call that may have taken effect, and the compensation of its step. */
interface CompensationTarget<Undone extends UndoneWork = EarlierCall> {
  readonly runtime: MachineRuntime;
  readonly call: Undone;
  readonly compensation: Omit<ModelCompensation, "state">;
}

/** What a compensation needs to know of the call or event that it undoes. */
type UndoneWork = Pick<
  EarlierCall,
  "subject" | "revision" | "idempotencyKey" | "lateOutput" | "causeEventId" | "causeDepth"
> & {
  readonly call: Pick<
    EarlierCall["call"],
    "context" | "forEach" | "input" | "correlationId" | "priority"
  >;
};

/**
 * Replay the dead letter of a saga step with an unknown outcome by calling the step's compensation. The compensation is
 * called as a side effect, so it runs in any saga state and does not advance the saga. If it succeeds, the dead letter
 * is resolved.
 *
 * @throws {StoreUnavailableError} if the store cannot be reached
 */
export async function planCompensationReplay(
  deps: Planning,
  command: CommandRecord,
  letter: LetterRecord,
  abandoned: { readonly step: string; readonly revision: number },
): Promise<Proposal> {
  const key = { machineId: letter.consumer, subject: letter.subject };
  const calls = deps.facts.member(key)?.work.calls ?? [];
  const running = calls.find(({ call }) => call.replays?.workKey === letter.workKey);
  if (running?.commandId === command.id) return IN_FLIGHT;
  const target = await loadCompensationTarget(deps, letter, abandoned);
  const findings = compensationReplayFindings(letter, running !== undefined);
  if (!("call" in target)) return { findings: [...findings, ...target], facts: key };
  const found = findLetterEntry(deps.facts, letter, target.call.idempotencyKey);
  const history = found && stepHistoryOf(found, found.entry);
  const past = found?.records.calls ?? [];
  const snapshot = deps.facts.member(key)?.instance?.snapshot;
  const replayKey = replayUndoOf(target.call, snapshot, target.compensation.ref, history, past);
  const call = await withTimelyResult(deps, target.call, found);
  const undoing = { ...target, call: withResultToUndo(call, replayKey, found) };
  const twice = undoFindings(found);
  const keys = undoing.call.call.child ? [] : [replayKey.key];
  const ofKeys = checkKeys(deps.facts, [{ ...key, keys }], repeatByCall(command));
  return {
    findings: [
      ...findings,
      ...twice,
      ...(replayKey.isOvertaken ? [finding("Later success", "warning", STAYS_OPEN)] : []),
      ...ofKeys,
      ...completionFindings(found),
      ...pendingFindings(found),
      keyFinding(undoing.call),
      resultOf(undoing, command.dryRun),
    ],
    facts: key,
    prepare: () => prepareCompensation(deps, command, letter, undoing, replayKey),
  };
}

/** The prediction and the writes of a replay that calls a compensation. */
export function prepareCompensation(
  { env }: Planning,
  command: CommandRecord,
  letter: LetterRecord,
  undoing: CompensationTarget<UndoneWork>,
  replayKey: ReplayUndo,
): ReturnType<NonNullable<Proposal["prepare"]>> {
  const effect = compensationCall(command, letter, undoing, replayKey, env.clock.now());
  const { kind, src, idempotencyKey } = effect;
  const effects = [{ kind, src, ref: undoing.compensation.ref, idempotencyKey }];
  return {
    prediction: { outcome: "retrying", machineVersion: undoing.runtime.version, effects },
    perform: (progress) => ({
      waits: { kind: "command-waits", commandId: command.id, progress },
      writes: { effects: [effect] },
      audit: { detail: { idempotencyKey, ...(isChecked(command) && { answer: "no-effect" }) } },
    }),
  };
}

/** @returns the call and its compensation, or the findings that say why they are unavailable */
async function loadCompensationTarget(
  deps: Planning,
  letter: LetterRecord,
  abandoned: { readonly step: string; readonly revision: number },
): Promise<CompensationTarget | readonly Finding[]> {
  const refusal = (why: string): Finding => finding("Compensation", "refusal", why);
  const loaded = await loadAbandonedCall(deps, letter, abandoned);
  if (typeof loaded === "string") return [refusal(loaded)];
  const { runtime, call } = loaded;
  const { step } = abandoned;
  const ofItem = isItem(call) ? stepOfItem(runtime, step)?.compensation : undefined;
  const compensation = ofItem
    ? { ...ofItem, step, ref: `compensate_${step}` }
    : runtime.saga?.calls.get(step)?.compensation;
  if (compensation === undefined) return [refusal(noCompensationText(step)), keyFinding(call)];
  return { runtime, call, compensation };
}

/** A call that gave an earlier run its result has no late one. */
async function withTimelyResult(
  { lanes }: Planning,
  call: EarlierCall,
  found: LetterEntry | undefined,
): Promise<EarlierCall> {
  if (!found?.hasResult || call.hasSucceededLate || call.call.child) return call;
  const history = keyHistoryOf(await lanes.findKeyCalls(call, [call.idempotencyKey]));
  return history?.hasResult ? { ...call, lateOutput: history.output ?? null } : call;
}

/** After another compensation, a late success can be a new effect with a new id. A repeated key gets the same result again. */
function withResultToUndo(
  call: EarlierCall,
  { key, lateResponseCount, isOvertaken }: ReplayUndo,
  found: LetterEntry | undefined,
): EarlierCall {
  const { lateOutputs } = call;
  if (isOvertaken && lateResponseCount === undefined && !found?.hasResult)
    return { ...call, lateOutput: undefined, hasSucceededLate: undefined };
  if (!lateResponseCount || lateOutputs === undefined) return call;
  const isFirstKey = (found?.undoKeys[0] ?? key) === key;
  const first = lateOutputs.find((output) => output !== undefined) ?? call.lateOutput;
  return { ...call, lateOutput: isFirstKey ? first : lateOutputs[lateResponseCount - 1] };
}

export function noCompensationText(step: string): string {
  return `step '${step}' has no compensation: check whether it took effect, correct that in the service if needed, then resolve the dead letter`;
}

/** The findings that prevent a compensation from being replayed. */
export function compensationReplayFindings(
  letter: LetterRecord,
  isRunning: boolean,
): readonly Finding[] {
  return [
    isRunning &&
      finding(
        "Dead letter",
        "refusal",
        "another replay is running the compensation: wait for its result",
      ),
    letter.resolvedAt !== undefined &&
      finding(
        "Dead letter",
        "forcible",
        "the dead letter is resolved already: the compensation may be applied twice",
      ),
  ].filter((found) => found !== false);
}

/** A completed saga may have tolerated the unknown outcome of an effect that it wanted. */
export function completionFindings(found: LetterEntry | undefined): readonly Finding[] {
  if (!found?.instance.states.includes(SAGA_STATES.completed)) return [];
  const detail = "the saga has completed, so this may undo an effect that it wanted";
  const isUnwanted = successorOf(found.ledger, found.entry) ?? reports(found.letter, "unused");
  return isUnwanted ? [] : [finding("Compensation", "warning", detail)];
}

/** The idempotency key has a finding of its own, so that a bulk job can group the warnings of many dead letters. */
function keyFinding({ idempotencyKey }: EarlierCall): Finding {
  return finding(
    "Original call",
    "fine",
    `the step was called with idempotency key '${idempotencyKey}'`,
  );
}

function resultOf(
  { call, compensation: { step, src } }: CompensationTarget,
  isDryRun: boolean,
): Finding {
  const advice = isDryRun ? ": check first whether the call took effect" : "";
  const without = `so '${callLabel(src)}' runs without ${isItem(call) ? "a result" : `context.results.${step}`}`;
  if (call.lateOutput !== undefined) {
    return finding(
      "Compensation",
      "fine",
      `the call succeeded${call.hasSucceededLate ? " late" : ""}, and '${callLabel(src)}' receives its result`,
    );
  }
  const detail = call.hasSucceededLate
    ? `the call succeeded late with a result that cannot be stored, ${without}`
    : `the call has not returned a result, ${without}${advice}`;
  return finding("Compensation", "warning", detail);
}

function compensationCall(
  command: CommandRecord,
  letter: LetterRecord,
  { runtime, call, compensation }: CompensationTarget<UndoneWork>,
  { key, isAfterSuccess, lateResponseCount, isOvertaken }: ReplayUndo,
  now: Date,
): EffectWrite {
  const { step, ref, src } = compensation;
  const { subject, revision, lateOutput, causeEventId, causeDepth } = call;
  const { context, forEach, input, correlationId, priority } = call.call;
  const results = { ...(context.results as JsonObject), [step]: lateOutput ?? null };
  return withQueue(runtime, subject, {
    revision: letter.revision ?? revision,
    ref: `${ref}#${command.id}`,
    kind: "action",
    src,
    chartId: runtime.chartId,
    call: {
      event: { type: "operator.replay" },
      ...(forEach === undefined
        ? { input: null, context: lateOutput === undefined ? context : { ...context, results } }
        : { input, context, forEach: { ...forEach, result: lateOutput } }),
      ...childFieldOf(runtime, src),
      ...lookupMarkOf(runtime, ref),
      ...(correlationId && { correlationId }),
      ...(priority && { priority }),
      stepIdempotencyKey: call.idempotencyKey,
      replays: {
        workKey: letter.workKey,
        // A success resolves the dead letter only if the call covers all of its occurrences.
        occurrences: isOvertaken ? letter.occurrences - 1 : letter.occurrences,
        ...(isAfterSuccess && { isAfterSuccess }),
        ...(lateResponseCount !== undefined && { lateResponseCount }),
      },
    },
    idempotencyKey: key,
    causeEventId,
    causeDepth,
    commandId: command.id,
    replay: {
      letterId: letter.id,
      ...checkedFieldOf(command, now),
      actor: command.actor,
      ...(command.reason === undefined ? {} : { reason: command.reason }),
    },
  });
}
