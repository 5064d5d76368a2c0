// The work keys that tie a saga's dead letters to its calls and requests.
import {
  parseRequestId,
  REQUEST_ID,
  type RequestId,
  type Undo,
  undoAttributes,
} from "../sagas/request-id.ts";
import type { LetterRecord } from "./records.ts";
import type { Settlement } from "./step-commit.ts";

/** The step and revision of the call that an `unknown_outcome` dead letter reports; undefined for any other dead letter. */
export function abandonedCallOf({
  workKey,
}: Pick<LetterRecord, "workKey">):
  | { readonly step: string; readonly revision: number }
  | undefined {
  const [, step, revision] = /^call:.*\/([^/]+)\/(\d+)$/s.exec(workKey) ?? [];
  return step === undefined ? undefined : { step, revision: Number(revision) };
}

/** Identifies a request's dead letter by the compensation that its replay sends. */
export interface RequestLetterKey {
  readonly ofStep: string;
  readonly undo: Exclude<Undo, "undo">;
}

/**
 * The work key prefix of a request's dead letter. The compensation's request id follows in place of a call id, so that
 * a reply can resolve the dead letter without reading it first.
 */
const WORK_KEY = "effect:";

/** The work key of a request's `unknown_outcome` dead letter. */
export function requestWorkKey(key: RequestLetterKey): string {
  return WORK_KEY + idOf(key);
}

/** Resolves a request's dead letter, if it is open. */
export function resolveRequestLetter(key: RequestLetterKey, resolution: string): Settlement {
  return { kind: "letters-of-effect-resolved", effectId: idOf(key), resolution };
}

/** The compensation that the replay of a request's dead letter sends; undefined for any other dead letter. */
export function requestOfLetter({
  workKey,
}: Pick<LetterRecord, "workKey">): (RequestId & RequestLetterKey) | undefined {
  const id = workKey.startsWith(WORK_KEY)
    ? parseRequestId(workKey.slice(WORK_KEY.length))
    : undefined;
  return id?.undo === undefined || id.undo === "undo" ? undefined : { ...id, undo: id.undo };
}

function idOf({ ofStep, undo }: RequestLetterKey): string {
  return undoAttributes(ofStep, undo)[REQUEST_ID];
}

/** Follows the request id in the work key of a `paused` dead letter. */
export const PAUSED_SUFFIX = ":paused";

/** The id of the request that a `paused` dead letter reports; undefined for any other dead letter. */
export function pausedRequestIdOf({ workKey }: { readonly workKey: string }): string | undefined {
  return new RegExp(`^effect:(.+)${PAUSED_SUFFIX}$`, "s").exec(workKey)?.[1];
}

/** An event that a saga's wait step did not take, and whose effect that step's compensation would undo. */
export interface MissedEvent {
  readonly step: string;
  /** Equal for events of one instance that have the same type and data. */
  readonly dataDigest: string;
  /** Distinguishes the event from every other one of its instance. */
  readonly eventDigest: string;
}

/** The work key of a missed event's `unknown_outcome` dead letter. */
export function missedEventWorkKey({ step, dataDigest, eventDigest }: MissedEvent): string {
  return `wait:${step}/${dataDigest}/${eventDigest}`;
}

/** The event that a dead letter reports as missed by a wait; undefined for any other dead letter. */
export function missedEventOf({ workKey }: Pick<LetterRecord, "workKey">): MissedEvent | undefined {
  const [, step, dataDigest, eventDigest] =
    /^wait:(?:.*\/)?(.+)\/(\w+)\/(\w+)$/s.exec(workKey) ?? [];
  return step && dataDigest && eventDigest ? { step, dataDigest, eventDigest } : undefined;
}

/** The key of a missed event's ledger entry. Its compensation receives it as `stepIdempotencyKey`. */
export function missedEventKey({ step, eventDigest }: MissedEvent): string {
  return `${step}/missed/${eventDigest}`;
}
