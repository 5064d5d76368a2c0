import type { Answer } from "@sagascope/core";
import { sentence } from "@/lib/sentence.ts";
import { RadioGroup } from "@/ui/radio-group.tsx";

/** The answers to "Did it take effect?". */
export const ANSWER_LABELS = {
  kept: "Yes, keep it",
  undone: "Yes, and it was undone by hand",
  "no-effect": "No, it had no effect",
} as const satisfies Record<Answer, string>;

/** An answer's label where that question is not asked: `Keep it`. */
export function withoutYes(label: string): string {
  return sentence(label.replace(/^Yes, (and )?/, ""));
}

const OPTIONS = [
  ...(Object.keys(ANSWER_LABELS) as Answer[]).map((value) => ({
    value,
    label: ANSWER_LABELS[value],
  })),
  { value: "none", label: "Do not record an answer" } as const,
];

/** The optional answer of a resolution or a skipped compensation. */
export function AnswerField(props: {
  readonly value: Answer | undefined;
  readonly onChange: (answer: Answer | undefined) => void;
}) {
  return (
    <RadioGroup
      label="Did the step take effect?"
      value={props.value ?? "none"}
      options={OPTIONS}
      onChange={(value) => props.onChange(value === "none" ? undefined : value)}
    />
  );
}
