import { readEnvelope } from "../../envelope/read-envelope.ts";
import type { JsonValue } from "../../kernel/json.ts";
import { priorityOfSnapshot } from "../../kernel/priority.ts";
import { contextOf, progressOf } from "../../ledger/entries/saga-progress.ts";
import { idempotencyKeyOf } from "../../planner/idempotency-key.ts";
import { digestEventData, isResultOf } from "../../planner/saga/missed-wait.ts";
import type { CommandRecord, LetterRecord } from "../../ports/records.ts";
import type { MissedEvent } from "../../ports/saga-work-keys.ts";
import { callLabel } from "../../sagas/call-labels.ts";
import { keyOfOwner } from "../commands/repair-facts.ts";
import { type Finding, finding } from "../findings.ts";
import { checkKeys, repeatByCall } from "../keys/check-keys.ts";
import type { Planning } from "../operation-dependencies.ts";
import { IN_FLIGHT, type Proposal } from "./conclude.ts";
import { findLetterEntry, type LetterEntry } from "./letter-entry.ts";
import { openOriginal } from "./open-original.ts";
import {
  compensationReplayFindings,
  completionFindings,
  noCompensationText,
  prepareCompensation,
} from "./plan-compensation-replay.ts";
import { repeatedEventFinding, undoFindings } from "./undo-findings.ts";

/**
 * Replay the dead letter of an event that a wait has missed: call the wait's compensation with the event as the wait's
 * result. Every replay of one event has the same idempotency key. A success resolves the dead letter.
 *
 * @throws {StoreUnavailableError} if the store cannot be reached
 */
export async function planMissedEventReplay(
  deps: Planning,
  command: CommandRecord,
  letter: LetterRecord,
  missed: MissedEvent,
): Promise<Proposal> {
  const owner = keyOfOwner(letter);
  const member = deps.facts.member(owner);
  const running = member?.work.calls.find(({ call }) => call.replays?.workKey === letter.workKey);
  if (running?.commandId === command.id) return IN_FLIGHT;
  const findings = compensationReplayFindings(letter, running !== undefined);
  const refuse = (why: string): Proposal => ({
    findings: [...findings, finding("Compensation", "refusal", why)],
    facts: owner,
  });
  if (member?.instance === undefined) return refuse("the instance no longer exists");
  const { instance, lookup } = member;
  if (lookup.kind === "missing") return refuse(lookup.why);
  const found = findLetterEntry(deps.facts, letter);
  if (found?.step.kind !== "wait" || found.step.compensation === undefined)
    return refuse(noCompensationText(missed.step));
  const { compensation, namesEvent } = found.step;
  const data = await findEventData(deps, letter, missed);
  if (data === undefined)
    return refuse(
      "the event's data is stored only with masks, which are never sent: undo its effect by hand, and resolve the dead letter with the answer 'undone'",
    );
  const key = idempotencyKeyOf(instance, `${compensation.ref}/${missed.eventDigest}`, 1);
  const call = {
    subject: instance.subject,
    revision: instance.revision,
    idempotencyKey: found.entry.key ?? "",
    lateOutput: namesEvent ? { event: letter.eventType, data } : data,
    causeEventId: letter.envelopeId ?? command.id,
    causeDepth: 0,
    call: {
      context: contextOf(instance.snapshot),
      input: null,
      correlationId: instance.correlationId,
      priority: priorityOfSnapshot(instance.snapshot),
    },
  };
  const detail = `'${callLabel(compensation.src)}' receives the data of the event '${letter.eventType}'`;
  return {
    findings: [
      ...findings,
      ...undoFindings(found),
      ...(await compensatedResultFindings(deps, found, missed, compensation.ref)),
      ...checkKeys(deps.facts, [{ ...owner, keys: [key] }], repeatByCall(command)),
      ...completionFindings(found),
      finding("Compensation", "fine", detail),
    ],
    facts: owner,
    prepare: () =>
      prepareCompensation(
        deps,
        command,
        letter,
        { runtime: lookup.runtime, call, compensation },
        { key, isAfterSuccess: true },
      ),
  };
}

/**
 * Find the event's unmasked data. Without a seal key, it may exist only in the stored envelope, which is retained while
 * the dead letter is open. The envelope's data is tried as it is and as parsed by each route's schema, and `dataDigest`
 * identifies the form that the event had.
 */
async function findEventData(
  { env, keys, lanes, routes }: Planning,
  letter: LetterRecord,
  { dataDigest }: MissedEvent,
): Promise<JsonValue | undefined> {
  const dataOf = (text: string): JsonValue => (readEnvelope(text).data ?? {}) as JsonValue;
  const isOfEvent = (payload: JsonValue): boolean =>
    digestEventData(keyOfOwner(letter), { type: letter.eventType, payload }) === dataDigest;
  const kept = openOriginal(letter, keys);
  const own = kept.kind === "none" ? undefined : dataOf(kept.text);
  if (own !== undefined && (kept.kind === "original" || isOfEvent(own))) return own;
  const text = await lanes.findEnvelope(letter.envelopeId ?? "", letter);
  if (text === undefined) return undefined;
  const { type } = readEnvelope(text);
  const parsed = routes.flatMap(({ topic }) => {
    try {
      return [env.dataParser?.(letter.consumer, topic, type)?.(dataOf(text)) ?? null];
    } catch {
      return [];
    }
  });
  return [dataOf(text), ...parsed].find(isOfEvent);
}

/**
 * Warn if the saga has already compensated an event with equal data. A restart or rewind discards the wait's result, so
 * the result is read from the revision at which it was compensated.
 */
async function compensatedResultFindings(
  { commands }: Planning,
  { instance, step, records }: LetterEntry,
  missed: MissedEvent,
  ref: string,
): Promise<readonly Finding[]> {
  for (const { revision } of records.calls.filter((call) => call.ref === ref)) {
    const earlier = await commands.findRevision(instance, revision);
    const result = earlier && progressOf(step, { ...earlier, status: "active" }).result;
    if (isResultOf(instance, step, result, missed))
      return [repeatedEventFinding("the saga has compensated an event")];
  }
  return [];
}
