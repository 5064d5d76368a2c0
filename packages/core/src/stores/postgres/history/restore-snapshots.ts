import { isDeepStrictEqual } from "node:util";
import { groupBy } from "../../../kernel/group-by.ts";
import { readJson } from "../../../kernel/read-json.ts";
import type { InstanceKey } from "../../../ports/engine-store.ts";
import { HistoryCorruptError } from "../../../ports/errors.ts";
import { isReferring } from "../../../ports/referring-form.ts";
import { parseWhole } from "../results/referring-text.ts";
import type { Sql } from "../sql.ts";
import { hashSnapshot, isSnapshotPatch, type SnapshotPatch } from "./snapshot-patch.ts";
import { applyPatch } from "./text-patch.ts";

/** Reads from the last whole snapshot before the first revision in $3 up to the last revision, $4. */
const READ_CHAIN = `
  SELECT revision, snapshot_hash AS hash, patch_depth IS NOT NULL AS "isPatch", snapshot::text AS text
  FROM sagascope.history
  WHERE machine_id = $1 AND subject = $2 AND snapshot_hash IS NOT NULL AND revision <= $4::int
    AND revision >= (SELECT min(revision - patch_depth) FROM sagascope.history
                     WHERE machine_id = $1 AND subject = $2 AND revision = ANY ($3::int[]))
  ORDER BY revision`;

const READ_TEXTS = `
  SELECT revision, snapshot::text AS text FROM sagascope.history
  WHERE machine_id = $1 AND subject = $2 AND revision = ANY ($3::int[]) AND patch_depth IS NULL`;

interface ChainRow {
  readonly revision: number;
  readonly hash: string;
  readonly isPatch: boolean;
  readonly text: string;
}

interface StoredStep {
  readonly revision: number;
  readonly snapshot: unknown;
}

/** Whether a parsed value of `history.snapshot` needs no {@link restoreSnapshots}. */
export function isWholeSnapshot(stored: unknown): boolean {
  return !isSnapshotPatch(stored) && !isReferring(stored);
}

/**
 * Replace the patches and references in rows of `sagascope.history` with whole snapshots. Every read of the `snapshot` column must
 * pass through this. It costs up to three statements, and none if all rows are whole.
 *
 * @param steps - neighbouring steps of one instance
 * @returns the same rows in the same order, except expired ones whose earlier steps a purge has already deleted
 * @throws {HistoryCorruptError} if a stored snapshot or patch was edited
 * @throws {ResultMissingError}
 */
export async function restoreSnapshots<
  Step extends { readonly revision: number; readonly snapshot: unknown },
>(sql: Sql, instance: InstanceKey, steps: readonly Step[]): Promise<Step[]> {
  const found = [
    ...(await readPatched(sql, instance, steps)),
    ...(await readReferring(sql, instance, steps)),
  ];
  const snapshots = await parseWhole(
    sql,
    found.map(({ text }) => text),
  );
  const restored = new Map(found.map(({ step }, at) => [step, snapshots[at]]));
  return steps.flatMap((step) => {
    if (isWholeSnapshot(step.snapshot)) return [step];
    return restored.has(step) ? [{ ...step, snapshot: restored.get(step) }] : [];
  });
}

/** A step with the text of its snapshot, which may have references. */
interface StepText {
  readonly step: StoredStep;
  readonly text: string;
}

async function readPatched(
  sql: Sql,
  instance: InstanceKey,
  steps: readonly StoredStep[],
): Promise<readonly StepText[]> {
  const patched = steps.filter(({ snapshot }) => isSnapshotPatch(snapshot));
  if (patched.length === 0) return [];
  const revisions = new Set(patched.map(({ revision }) => revision));
  const last = patched.reduce((highest, { revision }) => Math.max(highest, revision), 0);
  const values = [instance.machineId, instance.subject, [...revisions], last];
  const chain = await sql.query<ChainRow>("read snapshot patches", READ_CHAIN, values);
  const texts = new Map<string, string>();
  for (const { revision, hash, text } of replay(chain)) {
    if (!revisions.has(revision)) continue;
    if (hashSnapshot(text) !== hash) throw new HistoryCorruptError(instance, revision);
    texts.set(hash, text);
  }
  return patched.flatMap((step) => {
    const text = texts.get((step.snapshot as SnapshotPatch).hash);
    return text === undefined ? [] : [{ step, text }];
  });
}

/** Parsing has turned the references into plain numbers, so the rows are read again. Those of a reused subject differ in these numbers. */
async function readReferring(
  sql: Sql,
  { machineId, subject }: InstanceKey,
  steps: readonly StoredStep[],
): Promise<readonly StepText[]> {
  const referring = steps.filter(({ snapshot }) => isReferring(snapshot));
  if (referring.length === 0) return [];
  const values = [machineId, subject, referring.map(({ revision }) => revision)];
  const rows = await sql.query<Pick<ChainRow, "revision" | "text">>(
    "read snapshots",
    READ_TEXTS,
    values,
  );
  const byRevision = groupBy(rows, ({ revision }) => revision);
  return referring.flatMap((step) => {
    const same = byRevision.get(step.revision) ?? [];
    const row = same.find(
      ({ text }) => same.length === 1 || isDeepStrictEqual(readJson(text), step.snapshot),
    );
    return row === undefined ? [] : [{ step, text: row.text }];
  });
}

/** Yields each row with its full text. A revision occurs twice if a subject was reused, so bases are found by hash. */
function* replay(chain: readonly ChainRow[]): Generator<ChainRow> {
  let previous = new Map<string, string>();
  let current = new Map<string, string>();
  let revision = 0;
  for (const row of chain) {
    if (row.revision !== revision) [previous, current] = [current, new Map()];
    revision = row.revision;
    const text = row.isPatch ? patchedText(readJson(row.text), previous) : row.text;
    if (text === undefined) continue;
    current.set(row.hash, text);
    yield { ...row, text };
  }
}

function patchedText(
  { base, patch }: SnapshotPatch,
  bases: ReadonlyMap<string, string>,
): string | undefined {
  const text = bases.get(base);
  return text === undefined ? undefined : applyPatch(text, patch);
}
