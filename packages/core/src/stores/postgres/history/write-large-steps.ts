import type { JsonValue } from "../../../kernel/json.ts";
import { overRows, type Row } from "../over-rows.ts";
import type { Statement } from "../statement.ts";
import { buildSnapshotPatch, hashSnapshot } from "./snapshot-patch.ts";
import { STEP_COLUMNS } from "./step-columns.ts";

/** Bounds the rows that restoring one snapshot reads. */
export const PATCH_DEPTH_MAX = 1_000;

/**
 * A chain of patches never spans two partitions, so dropping one leaves all other steps readable. Partitions begin at midnight UTC,
 * and the catalog is read only for an instance's first step of a day.
 */
const IN_SAME_PARTITION = `
  p.at >= (SELECT date_trunc('week', at, 'UTC') FROM now) AND p.at <= (SELECT at FROM now)
  AND CASE WHEN p.at >= (SELECT date_trunc('day', at, 'UTC') FROM now) THEN true ELSE
    p.at >= (SELECT max(starts_at) FROM sagascope.partitions_of('history'), now WHERE starts_at <= at AND at < ends_at) END`;

/**
 * The server chooses between the patch and the whole snapshot, because only it knows the previous row: that may have expired, or
 * have been written by an older version. A whole snapshot is stored once the patches since the last one would outweigh it, so
 * whole snapshots take no more space than the patches, and a read replays no more than the size of its snapshot.
 */
const insertLargeSteps = overRows(
  "write history",
  { ...STEP_COLUMNS, hash: "text", base: "text", patch: "json" },
  (rows) => `
  WITH now AS MATERIALIZED (SELECT clock_timestamp() AS at)
  INSERT INTO sagascope.history
    (machine_id, subject, revision, chart_id, cause_kind, cause_id, cause_seq, event, transitions, entered, states, phase,
     snapshot, snapshot_hash, patch_depth, patch_bytes, at, time_ms, worker_id)
  SELECT h.machine_id, h.subject, h.revision, h.chart_id, h.cause_kind, h.cause_id, h.cause_seq, h.event, h.transitions, h.entered,
         h.states, h.phase, CASE WHEN chain.depth IS NULL THEN h.snapshot ELSE h.patch END,
         h.hash, chain.depth, chain.bytes, (SELECT at FROM now), h.time_ms, $18
  FROM ${rows} h
  LEFT JOIN LATERAL (
    SELECT coalesce(p.patch_depth, 0) + 1 AS depth, coalesce(p.patch_bytes, 0) + octet_length(h.patch::text) AS bytes
    FROM sagascope.history p
    WHERE p.machine_id = h.machine_id AND p.subject = h.subject AND p.revision = h.revision - 1 AND p.snapshot_hash = h.base
      AND ${IN_SAME_PARTITION}
    LIMIT 1
  ) chain ON chain.depth <= ${PATCH_DEPTH_MAX} AND chain.bytes <= octet_length(h.snapshot::text)`,
);

/** A step whose snapshot is worth patching. */
export interface LargeStep {
  /** Values of {@link STEP_COLUMNS}. */
  readonly row: Row;
  /** Its snapshot as JSON. */
  readonly text: string;
  readonly previousSnapshot: JsonValue | undefined;
}

/** Store each snapshot as a patch against the previous step's where that is safe and smaller, and otherwise whole. */
export function writeLargeSteps(workerId: string, steps: readonly LargeStep[]): Statement {
  return insertLargeSteps(steps.map(withPatch), workerId);
}

function withPatch({ row, text, previousSnapshot }: LargeStep): Row {
  const hash = hashSnapshot(text);
  if (previousSnapshot !== undefined) {
    const patch = buildSnapshotPatch(JSON.stringify(previousSnapshot), text, hash);
    const json = JSON.stringify(patch);
    if (json.length <= text.length / 2) return [...row, hash, patch.base, json];
  }
  return [...row, hash, null, "null"];
}
