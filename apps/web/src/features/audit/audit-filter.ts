import { exactRangeWords } from "@/lib/time-range.ts";
import type { UrlParams } from "@/lib/use-url-params.ts";
import type { RouterInputs } from "@/trpc/react.tsx";

export type AuditFilter = RouterInputs["audit"]["list"]["filter"];

/** URL parameters that clear every filter and the page cursor. */
export const NO_FILTER = {
  actor: undefined,
  action: undefined,
  q: undefined,
  from: undefined,
  before: undefined,
  after: undefined,
} as const;

/** Reads the filter from the URL, ignoring invalid timestamps. */
export function parseAuditFilter(url: Pick<UrlParams, "get">): AuditFilter {
  return {
    actor: url.get("actor"),
    action: url.get("action"),
    q: url.get("q"),
    from: parseTimestamp(url.get("from")),
    before: parseTimestamp(url.get("before")),
  };
}

export function hasAuditFilter(filter: AuditFilter): boolean {
  return Object.values(filter).some((value) => value !== undefined);
}

/** Describes the filter in words, for the message shown when no rows match. */
export function describeAuditFilter({ actor, action, q, from, before }: AuditFilter): string {
  const parts = [
    actor && `actor ${actor}`,
    action && `action ${action}`,
    q && `text “${q}”`,
    ...exactRangeWords({ from: from?.toISOString(), before: before?.toISOString() }),
  ];
  return parts.filter(Boolean).join(", ");
}

function parseTimestamp(text: string | undefined): Date | undefined {
  if (!text) return undefined;
  const at = new Date(text);
  return Number.isNaN(at.getTime()) ? undefined : at;
}
