import type { StepCommit } from "../../../ports/step-commit.ts";
import { overRows } from "../over-rows.ts";
import type { Statement } from "../statement.ts";
import type { SharedTexts } from "./shared-texts.ts";

const insertHistory = overRows(
  "write history",
  {
    machine_id: "text",
    subject: "text",
    revision: "int",
    chart_id: "int",
    cause_kind: "text",
    cause_id: "text",
    event: "text",
    transitions: "json",
    entered: "text[]",
    states: "text[]",
    phase: "text",
    snapshot: "json",
  },
  (rows) => `
  INSERT INTO sagascope.history
    (machine_id, subject, revision, chart_id, cause_kind, cause_id, event, transitions, entered, states, phase, snapshot,
     worker_id)
  SELECT h.*, $13 FROM ${rows} h`,
);

type WithHistory = StepCommit & { readonly history: NonNullable<StepCommit["history"]> };

/** One row a step, for timelines and time travel. */
export function writeHistory(
  workerId: string,
  texts: SharedTexts,
  commits: readonly StepCommit[],
): readonly Statement[] {
  const steps = commits.filter((commit): commit is WithHistory => commit.history !== undefined);
  if (steps.length === 0) return [];
  const rows = steps.map(({ machineId, subject, history }) => [
    machineId,
    subject,
    history.revision,
    history.chartId,
    history.causeKind,
    history.causeId,
    history.event,
    texts.json(history.transitions),
    texts.list(history.entered),
    texts.list(history.states),
    history.phase,
    texts.json(history.snapshot),
  ]);
  return [insertHistory(rows, workerId)];
}
