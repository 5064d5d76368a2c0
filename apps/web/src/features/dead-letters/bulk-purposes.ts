import type { RouterInputs } from "@/trpc/react.tsx";
import type { LetterFilter } from "./letter-filter.ts";
import type { Chosen } from "./use-chosen.ts";

/** The bulk action that a selection is frozen for. */
export type Purpose = Exclude<
  RouterInputs["replayJobs"]["preview"]["purpose"],
  "lookup" | undefined
>;

interface BulkAction {
  readonly purpose: Purpose;
  readonly permission: string;
  /** The status filters under which the action is offered. */
  readonly states: readonly LetterFilter["state"][];
}

const PURPOSES: readonly BulkAction[] = [
  { purpose: "replay", permission: "dryRun", states: ["open", "all"] },
  { purpose: "resolve", permission: "resolve", states: ["open", "all"] },
  { purpose: "assign", permission: "resolve", states: ["open", "all"] },
  { purpose: "archive", permission: "resolve", states: ["resolved", "all"] },
  { purpose: "restore", permission: "resolve", states: ["archived"] },
];

/**
 * The bulk actions available for a status filter and the user's role. Freezing a selection takes `dryRun`, and an
 * assignment covers whole causes, which may reach beyond a limited role's machines.
 */
export function purposesFor(
  state: LetterFilter["state"],
  permissions: readonly string[],
  isLimited: boolean,
): readonly BulkAction[] {
  if (!permissions.includes("dryRun")) return [];
  return PURPOSES.filter(
    ({ purpose, states, permission }) =>
      states.includes(state ?? "open") &&
      permissions.includes(permission) &&
      !(isLimited && purpose === "assign"),
  );
}

/**
 * Builds the request that freezes a selection: either the checked dead letters, or all that match the filter except the
 * unchecked ones.
 */
export function previewOf(
  purpose: Purpose,
  filter: LetterFilter,
  { isEverything, ids }: Pick<Chosen, "isEverything" | "ids">,
): RouterInputs["replayJobs"]["preview"] {
  if (!isEverything) return { purpose, ids: [...ids] };
  const { state: _state, from, before, ...rest } = filter;
  const narrowed = {
    ...rest,
    ...(from ? { capturedFrom: new Date(from) } : {}),
    ...(before ? { capturedBefore: new Date(before) } : {}),
  };
  return { purpose, ...narrowed, ...(ids.size > 0 ? { exceptIds: [...ids] } : {}) };
}
