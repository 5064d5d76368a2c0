import { failurePattern } from "../failures/failure-group.ts";

type Samples = readonly { readonly error: string }[];

/** The distinct errors, without their ids and values. */
export function patternsOf(samples: Samples): readonly string[] {
  return [...new Set(samples.map(({ error }) => failurePattern({ reason: "error", error })))];
}

/**
 * A text that holds for a whole group: its one error, or what its errors share.
 *
 * @param varies - whether the errors of other members differ from the samples'
 */
export function titleOf(samples: Samples, varies = false, isFold = false): string {
  const [first = "", ...others] = patternsOf(samples);
  if (isFold || others.length > 0) return `Several causes, such as “${blankOut(first, others)}”`;
  const { error = "" } = samples[0] ?? {};
  return varies || samples.some((one) => one.error !== error) ? first : error;
}

/** `account of … is locked`: a text without the words in which it differs from those that resemble it. */
function blankOut(text: string, others: readonly string[]): string {
  const words = text.split(" ");
  const similar = others
    .map((other) => new Set(other.split(" ")))
    .filter((other) => words.filter((word) => other.has(word)).length * 2 >= words.length);
  const kept = words.map((word) => (similar.every((other) => other.has(word)) ? word : "…"));
  return kept.join(" ").replace(/…( …)+/g, "…");
}
