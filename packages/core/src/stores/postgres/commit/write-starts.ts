import { gather } from "../../../kernel/gather.ts";
import type { StepCommit } from "../../../ports/step-commit.ts";
import { hashSnapshot, LARGE_SNAPSHOT_LENGTH } from "../history/snapshot-patch.ts";
import { STEP_COLUMNS } from "../history/step-columns.ts";
import { EVENT_COLUMNS, eventRows } from "../outbox/event-rows.ts";
import { overRows, type Row } from "../over-rows.ts";
import type { Statement } from "../statement.ts";
import type { SharedTexts } from "./shared-texts.ts";
import { historyRow } from "./write-history.ts";

const EVENT_NAMES = Object.keys(EVENT_COLUMNS);
const STEP_NAMES = Object.keys(STEP_COLUMNS);
const COLUMNS = {
  ...Object.fromEntries(Object.entries(EVENT_COLUMNS).map(([name, type]) => [`e_${name}`, type])),
  ...STEP_COLUMNS,
  snapshot_hash: "text",
  token: "bigint",
} as const;
const [PROJECT, WORKER, COUNT] = [1, 2, 3].map((n) => `$${Object.keys(COLUMNS).length + n}`);

/**
 * Stores each start's event, and the history row that refers to the event's `seq`. It fails unless the machine still
 * belongs to this project, the worker still holds the subject's shard, and no earlier event is pending in the lane. It
 * also fails for an erased start, whose event a trigger skips.
 *
 * Readers tell an instance's rows from those of an earlier one by time: event, then instance, then history. The
 * statement therefore follows the instance's, and dates the event at the start of the transaction.
 */
const insertStarts = overRows(
  "write starts",
  COLUMNS,
  (rows) => `
  WITH starts AS MATERIALIZED (
    SELECT nextval('sagascope.event_seq') AS seq, s.* FROM ${rows} s
    WHERE ${PROJECT} = (SELECT m.project FROM sagascope.machine m WHERE m.machine_id = s.machine_id)
      AND s.token = (
        SELECT l.token FROM sagascope.lane_shard l
        WHERE l.project = ${PROJECT} AND l.shard = sagascope.shard_of(s.subject) AND l.owner = ${WORKER})
      AND NOT EXISTS (
        SELECT FROM sagascope.delivery d
        WHERE hashtext(d.subject) = hashtext(s.subject) AND (d.subject = s.subject AND d.sink = s.machine_id) IS TRUE
        OFFSET 0)
  ), stored AS (
    INSERT INTO sagascope.event (seq, recorded_at, ${EVENT_NAMES.join(", ")})
    SELECT seq, now(), ${EVENT_NAMES.map((name) => `e_${name}`).join(", ")} FROM starts
    RETURNING 1
  ), recorded AS (
    INSERT INTO sagascope.history (${STEP_NAMES.join(", ")}, snapshot_hash, worker_id)
    SELECT ${STEP_NAMES.map((name) => (name === "cause_seq" ? "seq" : name)).join(", ")}, snapshot_hash, ${WORKER} FROM starts
  )
  SELECT sagascope.expect_rows('start', ${COUNT}::int, (SELECT count(*) FROM stored)::int)`,
);

/**
 * Fails if a client's open transaction has started one of the subjects. It is a statement of its own, so that the next one
 * sees every start that was committed before the lock.
 */
const LOCK_STARTS = `
  SELECT sagascope.expect_rows('start', cardinality($1::text[]),
    cardinality(array_positions(sagascope.try_lock_starts($1::text[], $2::text[]), true)))`;

/** The statements for the starts that a client handed over. They take the place of ending their deliveries. */
export function writeStarts(
  { project, workerId }: { readonly project: string; readonly workerId: string },
  texts: SharedTexts,
  commits: readonly StepCommit[],
): readonly Statement[] {
  const rows = gather(commits, (commit): readonly Row[] => {
    const { start, history } = commit;
    if (start === undefined || history === undefined) return [];
    const snapshot = texts.json(history.snapshot);
    const hash = snapshot.length < LARGE_SNAPSHOT_LENGTH ? null : hashSnapshot(snapshot);
    return eventRows([start], "received").map((event) =>
      event.concat(historyRow(texts, commit, history), hash, start.fence.token),
    );
  });
  if (rows.length === 0) return [];
  const starts = commits.filter(({ start }) => start !== undefined);
  const values = [starts.map(({ machineId }) => machineId), starts.map(({ subject }) => subject)];
  return [
    { operation: "lock starts", text: LOCK_STARTS, values },
    insertStarts(rows, project, workerId, rows.length),
  ];
}
