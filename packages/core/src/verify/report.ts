import type { DeadLetterReason } from "../dead-letters/letter.ts";
import { plural } from "../kernel/plural.ts";

/** The kinds of defect that verification finds. */
export type FindingKind =
  | "effect_left"
  | "effect_twice"
  | "compensation_without_retry"
  | "compensation_without_effect"
  | "success_after_compensation"
  | "wait_without_timeout"
  | "cannot_finish"
  | "lost_event"
  | "unanswered_wait";

/**
 * Most severe first. `silent`: the chart neither handles nor reports the problem. `warning`: likewise, but it may be intended.
 * `dead_letter`: a dead letter reports it to an operator.
 */
export const SEVERITIES = ["silent", "warning", "dead_letter"] as const;

export type Severity = (typeof SEVERITIES)[number];

/**
 * How a call ends, after the engine's own attempts. With `timeout` and `bug`, the call has taken effect although the
 * caller sees an error.
 */
export type CallResult =
  | "success"
  | "failure"
  | "final_failure"
  | "timeout"
  | "bug"
  | "found_refused";

/** An input that makes an instance take a step. `name` is the event, the call's invoke id, or the timer's label. */
export type Stimulus =
  | { readonly kind: "start" | "event" | "cancel"; readonly name: string }
  | { readonly kind: "call"; readonly name: string; readonly result: CallResult }
  | { readonly kind: "timer"; readonly name: string; readonly ref: string };

/** One step of a path. */
export type PathStep = Stimulus & {
  readonly text: string;
  /** The active states after the step. */
  readonly states: readonly string[];
  /** Ids of the transitions taken, as in `chartGraph`. */
  readonly transitions: readonly string[];
  /** Guards that depend on unknown data, and their assumed results. */
  readonly guards: readonly { readonly name: string; readonly passes: boolean }[];
  /** Running calls that the step interrupted by leaving their state. */
  readonly interrupted: readonly { readonly call: string; readonly tookEffect: boolean }[];
  readonly deadLetters: readonly DeadLetterReason[];
};

/** A defect, with a path to it. */
export interface Finding {
  /** `<kind>:<call, state or event>`; the key for `verify.accept`. */
  readonly id: string;
  readonly kind: FindingKind;
  readonly severity: Severity;
  readonly message: string;
  readonly fix: string;
  /** What the search had to assume to reach this defect, which is therefore a warning: neither shown nor ruled out. */
  readonly assumption?: string;
  /** The reason given in `verify.accept`. */
  readonly accepted?: string;
  readonly path: readonly PathStep[];
}

/** The result for one machine. */
export interface MachineVerification {
  readonly machine: string;
  readonly version: string;
  readonly structureHash: string;
  /** Distinct states visited. */
  readonly states: number;
  /** Why the search was bounded; empty if it was complete. A bounded search may have missed findings. */
  readonly bounds: readonly string[];
  /** Notes on what the search assumed or did not check. */
  readonly notes: readonly string[];
  /** Most severe first. */
  readonly findings: readonly Finding[];
}

/** Whether a finding fails a check whose threshold is `failOn`. */
export function isFailing({ severity, accepted }: Finding, failOn: Severity = "silent"): boolean {
  return accepted === undefined && SEVERITIES.indexOf(severity) <= SEVERITIES.indexOf(failOn);
}

const LABELS: Readonly<Record<Severity, string>> = {
  silent: "silent",
  warning: "warning",
  dead_letter: "dead letter",
};

/**
 * A result as lines of text.
 *
 * @param hasDetails - whether to print a finding's path and fix
 */
export function verificationLines(
  { machine, states, bounds, notes, findings }: MachineVerification,
  hasDetails: (finding: Finding) => boolean,
): readonly string[] {
  const search = bounds.length === 0 ? "complete" : "BOUNDED";
  const count = findings.length === 0 ? "" : `, ${plural(findings.length, "finding")}`;
  return [
    `${machine}: ${search} search of ${states.toLocaleString("en-US")} states${count}`,
    ...bounds.map((bound) => `  bounded: ${bound}`),
    ...notes.map((note) => `  note: ${note}`),
    ...findings.flatMap((finding) => findingLines(finding, hasDetails(finding))),
  ];
}

function findingLines(finding: Finding, hasDetails: boolean): readonly string[] {
  const { id, severity, message, accepted, path, fix } = finding;
  const label = accepted === undefined ? LABELS[severity] : `accepted: ${accepted}`;
  const title = `  [${label}] ${message} (${id})`;
  if (!hasDetails) return [title];
  const steps = path.map(
    ({ text, states }, at) => `    ${at + 1}. ${text} -> ${states.join(", ")}`,
  );
  return [title, ...steps, `    fix: ${fix}`];
}
