import type { StateName } from "@/ui/state-table.ts";

/** A problem that needs an operator. */
export interface AttentionItem {
  readonly key: string;
  readonly state: StateName;
  /** Whether to rank it among the warnings, although its state is a failure. */
  readonly isWarning?: boolean;
  /** The affected thing, shown in bold. */
  readonly what: string;
  readonly detail: string;
  readonly since: Date | undefined;
  /** For a group of failures, its {@link weightOf}. */
  readonly weight?: number;
  readonly action: { readonly label: string; readonly href: string };
}

const HOUR_MS = 3_600_000;

/** A group's size, discounted by its average age in hours, so that a current outage outranks old and chronic failures. */
export function weightOf(
  count: number,
  now: Date,
  { lastAt = now, firstAt = lastAt }: { readonly firstAt?: Date; readonly lastAt?: Date },
): number {
  const ageMs = now.getTime() - (firstAt.getTime() + lastAt.getTime()) / 2;
  return count / (1 + Math.max(0, ageMs) / HOUR_MS);
}
