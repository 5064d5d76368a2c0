import {
  type FilterStatus,
  OUTCOME_OF_STATUS,
  type Outcome,
} from "@sagascope/core/internal/status";

type StatusGroup = "Running" | "Needs a person" | "Ended";

const GROUPS: Readonly<Record<Outcome, StatusGroup>> = {
  in_progress: "Running",
  needs_person: "Needs a person",
  completed: "Ended",
  refused: "Ended",
  cancelled: "Ended",
};

/** The group of each status. The status filter lists its options in this order, and search ranks results by group. */
export const STATUS_GROUPS = {
  active: "Running",
  pending: "Running",
  ...Object.fromEntries(
    Object.entries(OUTCOME_OF_STATUS).map(([status, outcome]) => [status, GROUPS[outcome]]),
  ),
} as Readonly<Record<FilterStatus, StatusGroup>>;
