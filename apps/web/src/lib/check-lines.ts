import { sentence } from "./sentence.ts";

/** The result of one precondition check, as a sentence. A warning does not block the action. */
export interface CheckLine {
  readonly name: string;
  readonly kind: "fine" | "warning" | "refusal";
  readonly text: string;
}

/** A report's checks, warnings and refusals without duplicates. Passed checks come first. */
export function checkLines(report: {
  readonly checks: readonly {
    readonly name: string;
    readonly ok: boolean;
    readonly detail: string;
  }[];
  readonly warnings: readonly string[];
  readonly refusals: readonly string[];
}): readonly CheckLine[] {
  const { checks, warnings, refusals } = report;
  const checkDetails = new Set(checks.map(({ detail }) => detail));
  const rest = (kind: CheckLine["kind"], texts: readonly string[]): CheckLine[] =>
    texts
      .filter((text) => !checkDetails.has(text))
      .map((text) => ({ name: text, kind, text: sentence(text) }));
  const lines: CheckLine[] = [
    ...checks.map(
      ({ name, ok, detail }) =>
        ({
          name,
          kind: ok ? "fine" : refusals.includes(detail) ? "refusal" : "warning",
          text: sentence(detail),
        }) as const,
    ),
    ...rest("warning", warnings),
    ...rest("refusal", refusals),
  ];
  return [
    ...lines.filter(({ kind }) => kind === "fine"),
    ...lines.filter(({ kind }) => kind !== "fine"),
  ];
}
