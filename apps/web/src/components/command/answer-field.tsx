import type { Answer } from "@sagascope/core";
import { ANSWER_WORDS } from "@sagascope/core/internal/words";
import { sentence } from "@/lib/sentence.ts";
import { RadioGroup } from "@/ui/radio-group.tsx";

/** An answer's label where "Did it take effect?" is not asked: `Keep it`. */
export function withoutYes(label: string): string {
  return sentence(label.replace(/^Yes, (and )?/, ""));
}

export const ANSWERS = (Object.keys(ANSWER_WORDS) as Answer[]).map((value) => ({
  value,
  label: ANSWER_WORDS[value].label,
}));

/** The optional answer of a resolution or a skipped compensation. */
export function AnswerField(props: {
  readonly value: Answer | undefined;
  readonly onChange: (answer: Answer | undefined) => void;
}) {
  return (
    <RadioGroup<Answer | "none">
      label="Did the step take effect?"
      value={props.value ?? "none"}
      options={[...ANSWERS, { value: "none", label: "Do not record an answer" }]}
      onChange={(value) => props.onChange(value === "none" ? undefined : value)}
    />
  );
}
