import type { InstanceKey } from "../../../ports/engine-store.ts";
import { HistoryCorruptError } from "../../../ports/errors.ts";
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

interface ChainRow {
  readonly revision: number;
  readonly hash: string;
  readonly isPatch: boolean;
  readonly text: string;
}

/**
 * Replace the patches in rows of `sagascope.history` with whole snapshots. Every read of the `snapshot` column must pass through
 * this. It costs one statement if a row holds a patch, and none otherwise.
 *
 * @param steps - neighbouring steps of one instance
 * @returns the same rows in the same order, except expired ones whose earlier steps a purge has already deleted
 * @throws {HistoryCorruptError} if a stored snapshot or patch was edited
 */
export async function restoreSnapshots<
  Step extends { readonly revision: number; readonly snapshot: unknown },
>(sql: Sql, instance: InstanceKey, steps: readonly Step[]): Promise<Step[]> {
  const patched = steps.filter(({ snapshot }) => isSnapshotPatch(snapshot));
  if (patched.length === 0) return [...steps];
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
  return steps.flatMap((step) => {
    if (!isSnapshotPatch(step.snapshot)) return [step];
    const text = texts.get(step.snapshot.hash);
    return text === undefined ? [] : [{ ...step, snapshot: JSON.parse(text) }];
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
    const text = row.isPatch ? patchedText(JSON.parse(row.text), previous) : row.text;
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
