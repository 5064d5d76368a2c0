import type { RouterInputs } from "@/trpc/react.tsx";
import type { LetterFilter } from "./letter-filter.ts";
import type { Chosen } from "./use-chosen.ts";

/** What a selection is frozen for. */
export type Purpose = NonNullable<RouterInputs["replayJobs"]["preview"]["purpose"]>;

interface PurposeLook {
  readonly purpose: Purpose;
  /** On the button that freezes the selection. */
  readonly label: string;
  readonly permission: string;
  /** In which lists there are letters for it. */
  readonly states: readonly LetterFilter["state"][];
}

/** What can be done with letters that were chosen. */
export const PURPOSES: readonly PurposeLook[] = [
  { purpose: "replay", label: "Replay…", permission: "dryRun", states: ["open", "all"] },
  { purpose: "resolve", label: "Resolve…", permission: "resolve", states: ["open", "all"] },
  { purpose: "assign", label: "Assign…", permission: "resolve", states: ["open", "all"] },
  { purpose: "archive", label: "Archive…", permission: "resolve", states: ["resolved", "all"] },
  { purpose: "restore", label: "Restore…", permission: "resolve", states: ["archived"] },
];

/** What a person may do with the letters of a list. */
export function purposesFor(
  state: LetterFilter["state"],
  permissions: readonly string[],
): readonly PurposeLook[] {
  return PURPOSES.filter(
    ({ states, permission }) =>
      states.includes(state ?? "open") && permissions.includes(permission),
  );
}

/** The request that freezes a selection: the ticked dead letters, or all that match the filter except the unticked ones. */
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
