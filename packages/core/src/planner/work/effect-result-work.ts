import type { EffectRecord, InstanceRecord } from "../../ports/records.ts";
import type { EffectOutcome } from "./work.ts";

export interface EffectResultWork {
  readonly effect: EffectRecord;
  readonly outcome: EffectOutcome;
  readonly instance: InstanceRecord | undefined;
  /** The envelope that caused the call, for the dead letter if one is written. */
  readonly causeEnvelope?: string;
  /** See `PreparedWork.undoneStep`. */
  readonly undoneStep?: string;
  /**
   * Set if the step was planned but could not be written. Replanning would fail the same way, so the call is
   * dead-lettered.
   */
  readonly mustGiveUp?: boolean;
  /** Set if a recorded failure is planned again, because its rebuilt error no longer shows whether it was a refusal. */
  readonly wasKeyRefused?: boolean;
}

/**
 * The data that may be quoted in the error of a call, or of the step that follows it. Its secrets are masked in the
 * error text.
 */
export function quotableDataOf({ effect, outcome, instance }: EffectResultWork): unknown {
  return [effect.call, outcome.kind === "answered" ? outcome.output : null, instance?.snapshot];
}
