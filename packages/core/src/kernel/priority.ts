/** The priority of an instance and of its work. Work without one has the normal priority, which is between these two. */
export type Priority = "high" | "low";

/** The envelope extension that holds an event's priority. */
export const PRIORITY_EXTENSION = "sagascopepriority";

/** A priority as a number, by which stores and queues sort. A higher rank is served first. */
export const RANK = { high: 1, normal: 0, low: -1 } as const;

export function rankOf(priority: Priority | undefined): number {
  return RANK[priority ?? "normal"];
}

/** The value if it is a priority, and otherwise undefined. */
export function asPriority(value: unknown): Priority | undefined {
  return value === "high" || value === "low" ? value : undefined;
}

/** Why a value is not a valid priority, as text to append to the field's name. Undefined if it is valid or absent. */
export function findPriorityProblem(value: unknown): string | undefined {
  return value === asPriority(value) ? undefined : 'must be "high" or "low", or be left out';
}

/** The priority that an instance's snapshot keeps from its start. */
export function priorityOfSnapshot(snapshot: unknown): Priority | undefined {
  return (snapshot as { readonly priority?: Priority } | null | undefined)?.priority;
}
