type FilterName =
  | "machine"
  | "is"
  | "phase"
  | "attention"
  | "value"
  | "preview"
  | "failure"
  | "retrying"
  | "lookups"
  | "q";

/** The statuses that need no operator. A child saga in any other status is listed, because its root may look healthy. */
export const CALM_STATUSES: readonly string[] = [
  "active",
  "compensating",
  "completed",
  "compensated",
  "cancelled",
  "terminated",
];

/** The statuses that a child passes on to its parent. A family is listed once under them, by its topmost such saga. */
export const FAMILY_STATUSES = [
  "failed",
  "outcome_unknown",
  "in_doubt",
  "effect_remains",
  "needs_decision",
  "stuck",
  "paused",
  "pending",
] as const;

/** Whether a filter asks for particular instances, so that it lists child sagas even with `children: "hide"`. */
export function selectsChildren(
  filter: Readonly<Partial<Record<FilterName, string | undefined>>>,
): boolean {
  const { machine, is, phase, attention, value, preview, failure, retrying, lookups, q } = filter;
  const isUrgent = phase === "failed" || (is !== undefined && !CALM_STATUSES.includes(is));
  const isKey = q !== undefined && (q.includes("/") || q.startsWith("sha256-"));
  return (
    isUrgent ||
    isKey ||
    Boolean(machine || attention || value || preview || failure || retrying || lookups)
  );
}
