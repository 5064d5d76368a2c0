import { formatPlural } from "../../../lib/format-number.ts";
import type { GraphItem } from "../layout/fold-envelopes.ts";

/**
 * The accessible name of a box or row. It starts with the exact visible text, so that voice control users can speak it
 * (WCAG 2.5.3), and continues with the details shown beside it.
 */
export function itemAccessibleName(item: GraphItem, written: string, beside = item.lane): string {
  const { kind, status, deadCount, dead, attempts, isCollapsed, after, count } = item;
  if (kind === "gap") {
    return count === 1 ? `not found, ${item.type}` : `${formatPlural(count, "cause")} not found`;
  }
  return [
    written,
    kind === "stack" && formatPlural(count, "envelope"),
    beside,
    status === "dead-letter" ? "dead letter" : status !== "recorded" && status,
    status !== "dead-letter" && attempts > 1 && `${attempts} attempts`,
    kind === "stack" && deadCount > 0 && formatPlural(deadCount, "dead letter"),
    dead?.consumers?.[0] && `consumer ${dead.consumers[0]}`,
    dead?.error,
    ...(item.laterFailure ?? []),
    isCollapsed && `${formatPlural(after, "envelope")} after it not shown`,
  ]
    .filter(Boolean)
    .join(", ");
}
