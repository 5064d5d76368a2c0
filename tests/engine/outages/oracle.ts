// Judges a run by the providers' records. It knows the manual's rules, and nothing of a gate's stored state.
import { BOOK_RULES } from "./book-rules.ts";
import type { Run } from "./play.ts";
import { TRAFFIC_RULES } from "./traffic-rules.ts";

/** The most violations that one rule reports. */
const VIOLATIONS_MAX = 4;

export function findViolations(run: Run): readonly string[] {
  return [
    ...run.loggedErrors.map((line) => `log: ${line}`),
    ...[...BOOK_RULES, ...TRAFFIC_RULES].flatMap((rule) =>
      [...rule(run)].slice(0, VIOLATIONS_MAX).map((violation) => `${rule.name}: ${violation}`),
    ),
  ];
}
