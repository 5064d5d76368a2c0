import type { StepResult } from "../../instances/step-result.ts";
import { estimateLength } from "../../kernel/estimate-bytes.ts";
import { resultText } from "../../kernel/result-texts.ts";
import { isCopyOf } from "../../kernel/share-json.ts";

/** A shorter input is cheaper to serialize again than to handle as a piece of each text. */
const INPUT_LENGTH_MIN = 4_096;

/**
 * Cache the text of a new saga's large input, which each of its snapshots and calls contains.
 *
 * @returns the step's calls, whose events share that input instead of holding a copy
 */
export function shareLargeInput({ context, effects }: StepResult): StepResult["effects"] {
  const { input } = context;
  const isLarge = typeof input === "object" && estimateLength(input) >= INPUT_LENGTH_MIN;
  if (!isLarge || !Object.isFrozen(context)) return effects;
  resultText(input);
  return effects.map((effect) =>
    isCopyOf(input, effect.event.payload)
      ? { ...effect, event: { ...effect.event, payload: input } }
      : effect,
  );
}
