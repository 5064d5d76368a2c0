import type { LetterRecord } from "../ports/records.ts";
import type { ReplayCheck } from "./replay-report.ts";

/** One look: fine, worth a warning, or a refusal that `force` may or may not lift. */
export interface Finding extends ReplayCheck {
  readonly weight: "fine" | "warning" | "forcible" | "refusal";
}

/** Everything that was looked at, and what came of it. */
export interface Findings {
  readonly checks: readonly ReplayCheck[];
  readonly refusals: readonly string[];
  readonly warnings: readonly string[];
}

/** Say how one look came out. */
export function finding(name: string, weight: Finding["weight"], detail: string): Finding {
  return { name, weight, detail, ok: weight === "fine" };
}

/** The warning for repeating a call whose dead letter says that it succeeded; nothing for any other. */
export function repeatedSuccessFindings(
  letter: LetterRecord | undefined,
  src: string,
): readonly Finding[] {
  if (letter?.reason !== "unstorable_result") return [];
  const detail = `'${src}' has already succeeded, and is called again with the same idempotency key: to avoid that, skip the call and supply its result`;
  return [finding("Repeated call", "warning", detail)];
}

/** For a dead letter that paused its saga, the chart's failure branch alone would mislead. */
export function pauseFindings(letter: LetterRecord): readonly Finding[] {
  if (letter.reason !== "paused") return [];
  const detail =
    "if the same error recurs, a saga that is not cancelled pauses again instead of failing";
  return [finding("Pause", "fine", detail)];
}

/** Sort what was found into what refuses and what warns. */
export function sumUp(findings: readonly Finding[], force: boolean): Findings {
  const refused = ({ weight }: Finding) =>
    weight === "refusal" || (weight === "forcible" && !force);
  const warned = ({ weight }: Finding) => weight === "warning" || (weight === "forcible" && force);
  return {
    checks: findings.map(({ name, ok, detail, weight }) => ({
      name,
      ok,
      detail,
      ...(weight === "forcible" ? { forcible: true } : {}),
    })),
    refusals: findings.filter(refused).map(({ detail }) => detail),
    warnings: findings.filter(warned).map(({ detail }) => detail),
  };
}
