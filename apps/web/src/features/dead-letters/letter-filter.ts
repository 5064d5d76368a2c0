import { EVIDENCE_TEXTS, EVIDENCES } from "@sagascope/core/internal/reasons";
import { workLabel } from "@sagascope/core/internal/sagas";
import { causeFilterText } from "@/components/jobs/job-words.ts";
import { exactRangeOf, exactRangeWords } from "@/lib/time-range.ts";
import type { UrlParams } from "@/lib/use-url-params.ts";
import type { RouterInputs } from "@/trpc/react.tsx";

export type LetterFilter = RouterInputs["deadLetters"]["list"]["filter"];

export const LETTER_STATES = [
  { value: "open", label: "Open" },
  { value: "resolved", label: "Resolved" },
  { value: "archived", label: "Archived" },
  { value: "all", label: "All" },
] as const;

export const SINCE = [
  { value: "15m", label: "Last 15 minutes" },
  { value: "1h", label: "Last hour" },
  { value: "24h", label: "Last 24 hours" },
  { value: "7d", label: "Last 7 days" },
  { value: "30d", label: "Last 30 days" },
] as const;

/** URL parameters that clear every filter and the page cursor. */
export const NO_FILTER = {
  state: undefined,
  machine: undefined,
  reason: undefined,
  type: undefined,
  since: undefined,
  from: undefined,
  before: undefined,
  cause: undefined,
  evidence: undefined,
  q: undefined,
  after: undefined,
} as const;

/** Reads the filter from the URL, ignoring unknown values. */
export function parseLetterFilter(url: UrlParams): LetterFilter & { readonly state: string } {
  return {
    state: LETTER_STATES.find(({ value }) => value === url.get("state"))?.value ?? "open",
    machine: url.get("machine"),
    reason: url.get("reason"),
    type: url.get("type"),
    since: SINCE.find(({ value }) => value === url.get("since"))?.value,
    ...exactRangeOf(url),
    cause: url.get("cause"),
    evidence: EVIDENCES.find((one) => one === url.get("evidence")),
    q: url.get("q"),
  };
}

/** Whether the filter could hide open dead letters. */
export function isNarrowed({ state, ...rest }: LetterFilter): boolean {
  return (
    state === "resolved" ||
    state === "archived" ||
    Object.values(rest).some((value) => value !== undefined)
  );
}

/** Describes the filter, such as `open, machine fulfil`, for the message shown when no dead letters match. */
export function describeLetterFilter(filter: LetterFilter): string {
  const { state, machine, reason, type, since, cause, q } = filter;
  return [
    state === "all" ? undefined : state,
    machine && `machine ${machine}`,
    reason && `reason ${reason}`,
    type && `type ${workLabel(type)}`,
    SINCE.find(({ value }) => value === since)?.label.toLowerCase(),
    ...exactRangeWords(filter),
    cause && causeFilterText(cause),
    filter.evidence && EVIDENCE_TEXTS[filter.evidence],
    q && `subject with “${q}”`,
  ]
    .filter((word) => word !== undefined && word !== "")
    .join(", ");
}
