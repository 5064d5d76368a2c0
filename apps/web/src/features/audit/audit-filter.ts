import { exactRangeWords } from "@/lib/time-range.ts";
import type { UrlParams } from "@/lib/use-url-params.ts";
import type { RouterInputs } from "@/trpc/react.tsx";

/** What the audit is narrowed to. */
export type AuditFilter = RouterInputs["audit"]["list"]["filter"];

/** Takes every filter off the URL. */
export const NO_FILTER = {
  actor: undefined,
  action: undefined,
  q: undefined,
  from: undefined,
  before: undefined,
  after: undefined,
} as const;

/** Read a filter from the URL; what is no instant is passed over. */
export function filterOf(url: Pick<UrlParams, "get">): AuditFilter {
  return {
    actor: url.get("actor"),
    action: url.get("action"),
    q: url.get("q"),
    from: instantOf(url.get("from")),
    before: instantOf(url.get("before")),
  };
}

/** Whether anything is left out by a filter. */
export function isNarrowed(filter: AuditFilter): boolean {
  return Object.values(filter).some((value) => value !== undefined);
}

/** The filter in words, for when it leaves nothing. */
export function filterWords({ actor, action, q, from, before }: AuditFilter): string {
  const words = [
    actor && `actor ${actor}`,
    action && `action ${action}`,
    q && `text “${q}”`,
    ...exactRangeWords({ from: from?.toISOString(), before: before?.toISOString() }),
  ];
  return words.filter(Boolean).join(", ");
}

function instantOf(text: string | undefined): Date | undefined {
  if (!text) return undefined;
  const at = new Date(text);
  return Number.isNaN(at.getTime()) ? undefined : at;
}
