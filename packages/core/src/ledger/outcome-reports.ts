import type { LetterFacts } from "../dead-letters/build-letter.ts";
import type { EffectRecord, PastLetter } from "../ports/records.ts";
import type { MissedEvent, RequestLetterKey } from "../ports/saga-work-keys.ts";
import type { UndoReport } from "./step-history/step-decision.ts";

/** Why a saga cannot account for a call or request. */
export type Evidence =
  /** No answer showed whether it took effect. `lacksLookup`: a later attempt was refused, and no lookup could confirm that. `isHandled`: a machine has received its error. */
  | {
      readonly kind: "unconfirmed";
      readonly why: string;
      readonly lacksLookup?: boolean;
      readonly isHandled?: boolean;
    }
  /** It succeeded, but its result was not stored, and the saga has ended the call. */
  | { readonly kind: "result-lost"; readonly why: string }
  /** It succeeded after the saga had abandoned it. */
  | { readonly kind: "late" }
  /** A lookup has found that it took effect. */
  | { readonly kind: "found" }
  /** It succeeded late, after an operator had answered that it was undone by hand. */
  | { readonly kind: "late-after-undo" }
  /** One attempt gave the result, and another succeeded after the compensation had started. */
  | { readonly kind: "overtaken" }
  /** Its service refused it, although an operator had answered that it took effect. */
  | { readonly kind: "late-refusal" }
  /** Its service refused it, although an operator had sent the saga its success reply. */
  | { readonly kind: "reply-refused" }
  /** A restart kept its key, and the new run has not used it. */
  | { readonly kind: "unused" }
  /** Its compensation was confirmed late. */
  | { readonly kind: UndoReport }
  /** The saga has compensated it under a key that may have been used up before. */
  | { readonly kind: "undo-spent" }
  /** A replay has sent its compensating command, which is not confirmed or was rejected. */
  | { readonly kind: "undo-sent" | "undo-rejected"; readonly why: string };

/** Whether a dead letter's latest occurrence reports this. */
export function reports(letter: PastLetter | undefined, kind: Evidence["kind"]): boolean {
  return letter?.report === kind;
}

/** What to write in a step's dead letter. */
export interface Judgement {
  readonly evidence: Evidence;
  /** Set if the evidence settles the step, so that the dead letter is only its record. */
  readonly resolution?: string;
}

/** A call or request that may have taken effect, although its saga neither keeps nor compensates it. */
export type UnknownOutcome = Judgement &
  (
    | {
        /** `revision` is that of the first attempt with the call's idempotency key, and `attempts` counts them all. */
        readonly call: Pick<EffectRecord, "ref" | "src" | "revision" | "attempts" | "causeEventId">;
        /** Set if the call compensates an event that a wait has missed, whose dead letter then gets the report. */
        readonly missed?: MissedEvent | undefined;
      }
    | {
        readonly request: RequestLetterKey & { readonly step: string };
        readonly cause: Pick<LetterFacts, "eventType" | "envelopeId" | "envelope">;
      }
  );
