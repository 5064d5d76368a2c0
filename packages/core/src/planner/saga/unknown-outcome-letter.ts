import type { EffectRecord, LetterRecord } from "../../ports/records.ts";
import type { Settlement } from "../../ports/step-commit.ts";
import {
  parseRequestId,
  REQUEST_ID,
  type RequestId,
  type Undo,
  undoAttributes,
} from "./request-id.ts";

/** Why one of a failed call's attempts may have taken effect, or undefined if every attempt definitely failed. */
export function unconfirmedBecause({
  errors,
  deaths,
}: Pick<EffectRecord, "errors" | "deaths">): string | undefined {
  const last = errors.at(-1);
  // The latest reading of a child saga covers all that the child has done.
  if (last?.child !== undefined) return last.outcomeUnknown ? last.message : undefined;
  const lost = errors.findLast(({ outcomeUnknown }) => outcomeUnknown);
  return lost?.message ?? (deaths === 0 ? undefined : "a worker crashed during the call");
}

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
