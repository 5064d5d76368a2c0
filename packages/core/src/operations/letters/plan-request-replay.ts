import type { Assign, Assigner } from "../../charts/witness.ts";
import type { NewDeadLetter } from "../../dead-letters/letter.ts";
import { lastEffectOfStep } from "../../dispatcher/batches/undone-step.ts";
import { readEnvelope } from "../../envelope/read-envelope.ts";
import { atEngineTime } from "../../kernel/engine-time.ts";
import { cloneJson, type JsonObject, type JsonValue } from "../../kernel/json.ts";
import { toStoredJson } from "../../kernel/lost-values.ts";
import { priorityOfSnapshot } from "../../kernel/priority.ts";
import { eventsOf } from "../../planner/build-step-commit.ts";
import { positionOf } from "../../planner/instance-letter.ts";
import type { MachineRuntime } from "../../planner/machines/machine-runtime.ts";
import { reportUnknownOutcome } from "../../planner/saga/report-unknown-outcome.ts";
import { compensatedByReplay } from "../../planner/saga/saga-events.ts";
import type { CommandRecord, InstanceRecord, LetterRecord } from "../../ports/records.ts";
import type { RequestLetterKey } from "../../ports/saga-work-keys.ts";
import { type ChartRequest, requestsOf } from "../../sagas/chart-requests.ts";
import { type RequestId, undoAttributes } from "../../sagas/request-id.ts";
import { type Finding, finding } from "../findings.ts";
import type { Planning } from "../operation-dependencies.ts";
import type { ReplayOriginal } from "./check-replay.ts";
import type { Performed, Proposal } from "./conclude.ts";
import { findLetterEntry } from "./letter-entry.ts";
import { compensationReplayFindings, noCompensationText } from "./plan-compensation-replay.ts";
import { undoFindings } from "./undo-findings.ts";

/** A compensating command, ready to publish. */
interface CompensatingCommand {
  readonly runtime: MachineRuntime;
  readonly instance: InstanceRecord;
  readonly request: ChartRequest;
  readonly data: JsonValue;
  readonly hasResult: boolean;
  /** Set if a late result arrived but cannot be used, to the reason why. */
  readonly lost: string | undefined;
}

/**
 * Replay the dead letter of a request with an unknown outcome: publish its compensating command. The dead letter stays open until
 * the success reply arrives, unless the compensation has no reply.
 *
 * @param original - the late success reply, if the dead letter holds one
 */
export function planRequestReplay(
  deps: Planning,
  command: CommandRecord,
  letter: LetterRecord,
  id: RequestId & RequestLetterKey,
  original: ReplayOriginal,
): Proposal {
  const { env, facts } = deps;
  const key = { machineId: letter.consumer, subject: letter.subject };
  const undoing = compensatingCommandOf(deps, key, id.step, withUsableData(original, letter));
  const findings = [
    ...compensationReplayFindings(letter, false),
    typeof undoing === "string" ? finding("Compensation", "refusal", undoing) : describe(undoing),
  ];
  if (typeof undoing === "string") return { findings, facts: key };

  const { runtime, instance, request, data } = undoing;
  findings.push(...undoFindings(findLetterEntry(facts, letter)));
  // A compensation without a reply is complete once it is published.
  const last = lastEffectOfStep(facts.member(key)?.read?.ledger ?? [], id.ofStep);
  const undone = !request.success && last?.deadLetterId === letter.id ? last.step : undefined;
  const compensated = compensatedByReplay(runtime, undone);
  const prediction = {
    outcome: "requested" as const,
    machineVersion: runtime.version,
    publications: [
      { type: request.command, data: env.capture.shown.redact(data, key.machineId).value },
      ...compensated.map(({ type }) => ({ type })),
    ],
  };
  const attributes = undoAttributes(id.ofStep, id.undo);
  const outgoing = { type: request.command, data, source: "transition", attributes } as const;
  const cause = {
    causeEventId: letter.envelopeId ?? command.id,
    causeDepth: 0,
    correlationId: instance.correlationId,
    priority: priorityOfSnapshot(instance.snapshot),
  };
  const hasReply = request.success !== undefined;
  const reopens = hasReply && letter.resolvedAt !== undefined;
  const occurrence = letter.occurrences + Number(reopens);
  const perform = (): Performed => ({
    resolves: hasReply ? undefined : { resolution: "compensated" },
    writes: {
      events: eventsOf(env, runtime, key.subject, undefined, [outgoing, ...compensated], cause),
      settlements: hasReply ? [{ kind: "letter-sent", letterId: letter.id, occurrence }] : [],
      deadLetters: reopens ? reopened(env, undoing, id, letter) : [],
    },
    audit: { detail: attributes },
  });
  return { findings, facts: key, prepare: () => ({ prediction, perform }) };
}

/** Reopen a resolved dead letter for a forced replay, so that the compensation's reply, or its absence, is recorded. */
function reopened(
  env: Planning["env"],
  { runtime, instance, request }: CompensatingCommand,
  key: RequestLetterKey,
  { eventType, envelopeId }: LetterRecord,
): readonly NewDeadLetter[] {
  const { step, service, command } = request;
  return reportUnknownOutcome(env, runtime, positionOf(instance), {
    request: { ...key, step },
    cause: { eventType, envelopeId },
    evidence: { kind: "undo-sent", why: `${service} has not confirmed '${command}'` },
  });
}

/**
 * Treat a masked reply as the original if nothing in its data was masked. Without a seal key, only the masked reply is
 * stored.
 */
function withUsableData(original: ReplayOriginal, { redactedPaths }: LetterRecord): ReplayOriginal {
  const isMasked = redactedPaths.some((path) => path === "" || /^\/data(\/|_base64$|$)/.test(path));
  return original.kind === "redacted" && !isMasked
    ? { kind: "original", text: original.text }
    : original;
}

/** @returns the compensating command, or the reason why it is unavailable */
function compensatingCommandOf(
  { env, facts }: Planning,
  key: Pick<InstanceRecord, "machineId" | "subject">,
  step: string,
  original: ReplayOriginal,
): CompensatingCommand | string {
  const member = facts.member(key);
  if (member?.instance === undefined) return "the instance no longer exists";
  const { instance, lookup } = member;
  if (lookup.kind === "missing") return lookup.why;
  const { runtime } = lookup;
  const request = requestsOf(runtime.compiled.chart).find(
    (one) => one.step === step && one.isCompensation,
  );
  if (request === undefined) return noCompensationText(step);
  // A masked reply cannot be used as a result, because the `***` placeholders would be sent to the service.
  const hasResult = original.kind === "original";
  const lost = original.kind === "redacted" ? original.why : undefined;
  const context = cloneJson((instance.snapshot as { readonly context: JsonObject }).context);
  // After a rewind, the context may hold the result of another request of this step.
  const { [step]: _other, ...results } = context.results as Record<string, JsonValue>;
  if (hasResult) results[step] = (readEnvelope(original.text).data ?? {}) as JsonValue;
  try {
    const data = atEngineTime(env.clock, () => dataOf(runtime, request, { ...context, results }));
    return { runtime, instance, request, data, hasResult, lost };
  } catch (error) {
    const why = env.capture.shown.scrub(String(error), key.machineId, [context, results]);
    return `the data of '${request.command}' could not be computed${hasResult ? "" : ` without context.results.${step}`} (${why})`;
  }
}

/** Compute the command's data by running the same action that the saga would. */
function dataOf(
  { compiled }: MachineRuntime,
  { dataField }: ChartRequest,
  context: JsonObject,
): JsonValue {
  const action = compiled.logic.actions?.[dataField] as Assign;
  const change = (action.assignment as Assigner)({ context }, undefined) as JsonObject;
  return toStoredJson(change[dataField], dataField);
}

function describe({ request, hasResult, lost }: CompensatingCommand): Finding {
  const { step, command, service, success } = request;
  if (lost !== undefined) {
    const detail = `the late result has masked fields (${lost}), so '${command}' would be sent to ${service} without context.results.${step}`;
    return finding("Compensation", "forcible", detail);
  }
  const end =
    success === undefined
      ? "it has no reply, so publishing it resolves the dead letter"
      : `the reply '${success}' resolves the dead letter`;
  return hasResult
    ? finding(
        "Compensation",
        "fine",
        `'${command}' is sent to ${service} with the late result; ${end}`,
      )
    : finding(
        "Compensation",
        "warning",
        `'${command}' is sent to ${service} without context.results.${step}; ${end}`,
      );
}
