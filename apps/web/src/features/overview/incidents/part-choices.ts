import { ANSWERS, withoutYes } from "@/components/command/answer-field.tsx";
import { actionTitle, type Worded } from "@/components/jobs/job-words.ts";
import { formatCount, formatPlural } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import type { StateName } from "@/ui/state-table.ts";
import type { Part } from "../overview.ts";

/** A job that repairs a part. */
export interface Choice extends Worded {
  readonly value: string;
  readonly label: string;
  /** What it does, and what to check first. */
  readonly advice: string;
  /** Whether a wrong choice cannot be corrected by choosing again, so that a smaller count has to be typed. */
  readonly isFinal?: boolean;
}

/** The reasons of an event that its instance can no longer take. */
const UNREPLAYABLE: readonly string[] = ["instance_done", "too_late", "unused_event"];

/** What a part's sagas or messages are, and the list of exactly those. */
export function describePart(part: Part): { state: StateName; text: string; href: string } {
  const count = formatCount(part.count);
  if (part.kind !== "letters") {
    const text =
      part.kind === "retrying"
        ? `${count}${part.isLowerBound ? "+" : ""} retrying`
        : `${formatPlural(part.count, "saga")} ${part.kind}`;
    return { state: part.kind, text, href: paths.instances(part.filter) };
  }
  const href = paths.deadLetters({ ...part.filter });
  const { reason, step } = part.work;
  const sagas = formatPlural(part.count, step?.isItem ? "item" : step ? "saga" : "instance");
  if (part.hasSucceeded)
    return { state: "dead", text: `${formatPlural(part.count, "call")} still in effect`, href };
  if (reason === "unknown_outcome")
    return { state: "dead", text: `${formatPlural(part.count, "outcome")} unknown`, href };
  if (reason === "dead_letter_state") return { state: "failed", text: `${sagas} failed`, href };
  if (reason === "paused") return { state: "stuck", text: `${sagas} paused`, href };
  return { state: "dead", text: formatPlural(part.count, "dead letter"), href };
}

/** Whether the choices depend on what the operator finds in the step's service. */
export function asksForFinding(part: Part): boolean {
  return part.kind === "letters" && part.work.reason === "unknown_outcome" && !part.hasSucceeded;
}

/** The jobs that repair a part, best first. Empty if its items have to be repaired one by one. */
export function choicesOf(part: Part): readonly Choice[] {
  const choice = (job: Omit<Worded, "letters">, advice: string): Choice => {
    const worded = { ...job, letters: part.count };
    return { ...worded, value: job.kind, label: actionTitle(worded), advice };
  };
  if (part.kind !== "letters") {
    if (part.kind === "failed") return [];
    return part.kind === "retrying"
      ? [
          choice(
            { kind: "retry" },
            "Each makes its next attempt without waiting for its backoff. The attempt counts, so fix the cause first.",
          ),
        ]
      : [
          choice(
            { kind: "restart" },
            "Each runs again from its first step, with its original input, so fix the cause first.",
          ),
        ];
  }
  const { work, isInDoubt, lookup } = part;
  const { reason, source, step, name } = work;
  if (reason === "unstorable_result") return [];
  if (UNREPLAYABLE.includes(reason))
    return [
      choice(
        { kind: "resolve" },
        "Their instances can no longer take these events. Handle them another way first.",
      ),
    ];
  if (source === "state") {
    const filter: Worded["filter"] = step ? { failedCompensation: name } : {};
    return [
      choice(
        { kind: "resume", filter },
        "Fix the cause first. Each then goes on from where it failed, and so does its parent.",
      ),
    ];
  }
  const replay = { kind: "replay", action: { work } } as const;
  const ask = choice(
    { kind: "lookup", action: { work } },
    "Runs the step’s lookup for each, and sends no call again. Those that the provider does not find stay open.",
  );
  const asking = lookup === undefined ? [] : [ask];
  if (reason !== "unknown_outcome") {
    const doubt = isInDoubt ? "An earlier attempt may have taken effect. " : "";
    const repeat = lookup
      ? "Each is looked up first, and sent again only if the provider does not find it."
      : "Each call keeps its idempotency key, and those with an old key are left out.";
    const advice =
      source === "effect" ? doubt + repeat : "Each is delivered again, with its original data.";
    return [choice(replay, `Fix the cause first. ${advice}`), ...asking];
  }
  const undo = {
    ...choice(
      replay,
      `Runs the compensation of ${name} for each of them, without a result unless one arrived late.`,
    ),
    label: step?.isCompensation ? "Yes, retry the compensation" : "Yes, undo it",
  };
  const answers = ANSWERS.map(({ value: answer, label }) => ({
    ...choice(
      { kind: "resolve", action: { work, answer } },
      "Records this answer for each of them. No service is called.",
    ),
    value: answer,
    label,
  }));
  const findings = [...(step?.hasCompensation ? [undo] : []), ...answers].map((one) => ({
    ...one,
    isFinal: true,
  }));
  if (part.hasSucceeded)
    return findings
      .filter(({ value }) => value !== "no-effect")
      .map((one) => ({ ...one, label: withoutYes(one.label) }));
  return lookup === "open" ? [ask, ...findings] : [...findings, ...asking];
}

/** The text of the button that opens a part. */
export function buttonText(part: Part): string | undefined {
  const [first] = choicesOf(part);
  const noun = asksForFinding(part) ? "outcome" : "call";
  return first?.isFinal ? `Settle ${formatPlural(part.count, noun)}` : first?.label;
}
