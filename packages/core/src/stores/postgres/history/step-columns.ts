/** The values that every row of `sagascope.history` is written with. */
export const STEP_COLUMNS = {
  machine_id: "text",
  subject: "text",
  revision: "int",
  chart_id: "int",
  cause_kind: "text",
  cause_id: "text",
  cause_seq: "bigint",
  event: "text",
  transitions: "json",
  entered: "text[]",
  states: "text[]",
  phase: "text",
  snapshot: "json",
  time_ms: "bigint",
} as const;
