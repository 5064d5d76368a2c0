import type { JsonValue } from "../../../kernel/json.ts";
import { byteLengthOf, type PiecedText } from "../../../kernel/pieced-text.ts";
import { overRows, type Row } from "../over-rows.ts";
import { storedTextOf } from "../results/refer-to-results.ts";
import type { Statement } from "../statement.ts";
import { buildSnapshotPatch, type HashedText, hashSnapshot } from "./snapshot-patch.ts";
import { STEP_COLUMNS } from "./step-columns.ts";

/** Maximum length of a chain of patches, which bounds the rows read to restore one snapshot. */
export const PATCH_DEPTH_MAX = 1_000;

/**
 * Whether the previous step `p` is in the current partition. A chain of patches must not span two partitions, so that
 * dropping one leaves all other steps readable. Partitions begin at midnight UTC, so the catalog is read only for an
 * instance's first step of a day.
 */
const IN_SAME_PARTITION = `
  p.at >= (SELECT date_trunc('week', at, 'UTC') FROM now) AND p.at <= (SELECT at FROM now)
  AND CASE WHEN p.at >= (SELECT date_trunc('day', at, 'UTC') FROM now) THEN true ELSE
    p.at >= (SELECT max(starts_at) FROM sagascope.partitions_of('history'), now WHERE starts_at <= at AND at < ends_at) END`;

/** A step's whole snapshot. It is not sent if the same commit has written it to the instance's row. */
const WHOLE = `
  CASE WHEN json_typeof(h.snapshot) <> 'null' THEN h.snapshot ELSE (
    SELECT i.snapshot FROM sagascope.instance i WHERE i.machine_id = h.machine_id AND i.subject = h.subject) END`;

/**
 * The server chooses between the patch and the whole snapshot, because only it knows the previous row: that may have expired, or
 * have been written by an older version. A whole snapshot is stored once the patches since the last one would outweigh it, so
 * whole snapshots take no more space than the patches, and a read replays no more than the size of its snapshot.
 *
 * Consecutive steps in one statement form a segment, of which only the first may be stored whole. Each row of a segment repeats the
 * lookup of the row before the segment, so that all reach the same decision.
 */
const insertLargeSteps = overRows(
  "write history",
  {
    ...STEP_COLUMNS,
    hash: "text",
    patch: "json",
    place: "int", // the step's index in its segment, from 0
    bytes: "int", // total size of the segment's patches after its first step, up to this one
    base: "text", // this column and those after it are the same for a whole segment
    first_bytes: "int",
    depth_max: "int",
    bytes_max: "int",
  },
  (rows) => `
  WITH now AS MATERIALIZED (SELECT clock_timestamp() AS at)
  INSERT INTO sagascope.history
    (machine_id, subject, revision, chart_id, cause_kind, cause_id, cause_seq, event, transitions, entered, states, phase,
     snapshot, snapshot_hash, patch_depth, patch_bytes, at, time_ms, worker_id)
  SELECT h.machine_id, h.subject, h.revision, h.chart_id, h.cause_kind, h.cause_id, h.cause_seq, h.event, h.transitions, h.entered,
         h.states, h.phase, CASE WHEN h.place = 0 AND chain.depth IS NULL THEN ${WHOLE} ELSE h.patch END, h.hash,
         nullif(coalesce(chain.depth, 0) + h.place, 0), nullif(coalesce(chain.bytes, 0) + h.bytes, 0),
         (SELECT at FROM now), h.time_ms, $23
  FROM ${rows} h
  LEFT JOIN LATERAL (
    SELECT coalesce(p.patch_depth, 0) + 1 AS depth, coalesce(p.patch_bytes, 0) + h.first_bytes AS bytes
    FROM sagascope.history p
    WHERE p.machine_id = h.machine_id AND p.subject = h.subject AND p.revision = h.revision - h.place - 1
      AND p.snapshot_hash = h.base AND ${IN_SAME_PARTITION}
    LIMIT 1
  ) chain ON chain.depth <= h.depth_max AND chain.bytes <= h.bytes_max`,
);

const SNAPSHOT_COLUMN = Object.keys(STEP_COLUMNS).indexOf("snapshot");

/** A step whose snapshot is worth patching. */
export interface LargeStep {
  /** Values of {@link STEP_COLUMNS}. */
  readonly row: Row;
  readonly snapshot: JsonValue;
  /** The snapshot as JSON. */
  readonly text: PiecedText;
  readonly previousSnapshot: JsonValue | undefined;
  /** Whether this step is the next step of the same instance as the previous entry in the list. */
  readonly isNext: boolean;
  /** Whether an earlier statement of the commit writes this snapshot to the instance's row. */
  readonly isInInstance: boolean;
}

interface Member extends HashedText {
  readonly row: Row;
  /** Undefined if the step has no base, or its patch would save too little. */
  readonly patch: { readonly base: string; readonly json: string } | undefined;
  /** Total size of the segment's patches after its first step, up to this one. */
  readonly bytes: number;
}

/** Store each snapshot as a patch against the previous step's where that is safe and smaller, and otherwise whole. */
export function writeLargeSteps(workerId: string, steps: readonly LargeStep[]): Statement {
  const segments: Member[][] = [];
  for (const { text, snapshot, previousSnapshot, isNext, ...step } of steps) {
    const row = step.isInInstance ? step.row.with(SNAPSHOT_COLUMN, "null") : step.row;
    const segment = isNext ? (segments.at(-1) ?? []) : [];
    const last = segment.at(-1);
    const own = hashed(text);
    const base = last ?? (previousSnapshot === undefined ? undefined : takeBase(previousSnapshot));
    written.set(snapshot as object, own);
    const patch = base && patchOf(base, own);
    const bytes = (last?.bytes ?? 0) + Buffer.byteLength(patch?.json ?? "");
    if (last && patch && bytes <= text.length && segment.length <= PATCH_DEPTH_MAX) {
      segment.push({ row, patch, bytes, ...own });
    } else {
      // Start a new segment. If it continues an instance's steps in this statement, it starts with a whole snapshot,
      // because a statement cannot see the rows that it inserts.
      segments.push([{ row, patch: last ? undefined : patch, bytes: 0, ...own }]);
    }
  }
  return insertLargeSteps(segments.flatMap(rowsOf), workerId);
}

/** The text and hash of each instance's latest large snapshot, for as long as the instance cache holds that snapshot. */
const written = new WeakMap<object, HashedText>();

function takeBase(snapshot: JsonValue): HashedText {
  const known = written.get(snapshot as object);
  written.delete(snapshot as object);
  return known ?? hashed(storedTextOf(snapshot));
}

function hashed(text: PiecedText): HashedText {
  return { text, hash: hashSnapshot(text) };
}

function patchOf(base: HashedText, own: HashedText): Member["patch"] {
  const json = JSON.stringify(buildSnapshotPatch(base, own));
  return json.length <= own.text.length / 2 ? { base: base.hash, json } : undefined;
}

function rowsOf(segment: readonly Member[]): readonly Row[] {
  const [first, last] = [segment[0], segment.at(-1)] as [Member, Member];
  const shared = [
    first.patch?.base ?? null,
    Buffer.byteLength(first.patch?.json ?? ""),
    PATCH_DEPTH_MAX - (segment.length - 1),
    byteLengthOf(last.text) - last.bytes,
  ];
  return segment.map(({ row, hash, patch, bytes }, place) => [
    ...(place === 0 ? row : row.with(SNAPSHOT_COLUMN, "null")),
    ...[hash, patch?.json ?? "null", place, bytes, ...shared],
  ]);
}
