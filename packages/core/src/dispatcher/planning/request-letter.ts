import type { LetterFacts } from "../../dead-letters/build-letter.ts";
import type { ErrorRecord, NewDeadLetter } from "../../dead-letters/letter.ts";
import type { LetterRecord } from "../../ports/records.ts";
import type { Settlement } from "../../ports/step-commit.ts";
import type { MachineRuntime } from "../machine-runtime.ts";
import { instanceLetter, type LetterPosition } from "./instance-letter.ts";
import type { PlanEnvironment } from "./plan-environment.ts";
import {
  parseRequestId,
  REQUEST_ID,
  type RequestId,
  type Undo,
  undoAttributes,
} from "./request-id.ts";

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

/** The dead letter for a command that did or may have taken effect, although its saga has no result for it. */
export function requestLetter(
  env: PlanEnvironment,
  runtime: MachineRuntime,
  key: RequestLetterKey,
  {
    error,
    ...facts
  }: LetterPosition &
    Pick<LetterFacts, "eventType" | "envelopeId" | "envelope"> & {
      readonly error: Pick<ErrorRecord, "name" | "message">;
    },
): NewDeadLetter {
  return instanceLetter(env, runtime, {
    ...facts,
    workKey: WORK_KEY + idOf(key),
    source: "effect",
    reason: "unknown_outcome",
    attempts: 1,
    errors: [{ ...error, at: env.clock.now().toISOString(), attempt: 1, source: facts.eventType }],
  });
}

/** Resolves a {@link requestLetter}, if it is open. */
export function resolveRequestLetter(key: RequestLetterKey, resolution: string): Settlement {
  return { kind: "letters-of-effect-resolved", effectId: idOf(key), resolution };
}

/** The compensation that the replay of a {@link requestLetter} sends; undefined for any other dead letter. */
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
