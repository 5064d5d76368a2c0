// An open dead letter of a service call, a failed compensation or an effect that remains may be the only record of money
// that is owed, so its saga is erased only if it is named.

import type { ErasureTarget } from "../../../operations/erasure/erasure.ts";
import { isSerial } from "../../../operations/story/namesakes.ts";
import type { InstanceKey } from "../../../ports/engine-store.ts";
import { withAncestors } from "../instances/family-sql.ts";
import { hasLeftEffectSql, readEffectsByName } from "../left-effects/left-effect-sql.ts";
import type { Sql } from "../sql.ts";
import { findDescendants } from "./find-descendants.ts";
import { instanceOf, keyOf } from "./find-matches.ts";
import { namedList } from "./named-query.ts";

/** Whether a dead letter is open and about an instance's calls. A failed compensation ends in a dead-letter state. */
export const IS_OPEN_CALL = `resolved_at IS NULL AND machine_id IS NOT NULL
  AND (source = 'effect' OR reason IN ('unknown_outcome', 'possible_duplicate', 'dead_letter_state'))`;

const OPEN_CALLS = `
  SELECT machine_id, subject FROM (
    SELECT machine_id, subject FROM sagascope.dead_letter WHERE subject = ANY (:subjects) AND ${IS_OPEN_CALL}
    UNION SELECT split_part(k, '/', 1), substr(k, strpos(k, '/') + 1) FROM unnest(:kept) k) unsettled
  WHERE machine_id || '/' || subject <> ALL (:keys)`;

/** All of these subjects' changes count, however far the index lags. */
const LIST_UNINDEXED = `
  SELECT machine_id AS "machineId", subject FROM (${withAncestors(
    "SELECT DISTINCT machine_id, subject FROM sagascope.left_effect_change WHERE subject = ANY ($1::text[])",
  )}) k`;

const LIST_WITH_LEFT_EFFECT = `
  SELECT machine_id AS "machineId", subject FROM sagascope.instance i
  WHERE subject = ANY ($1::text[]) AND ${hasLeftEffectSql("$2::jsonb")}`;

const LIST_HELD = `SELECT machine_id || '/' || subject AS found FROM (${withAncestors(OPEN_CALLS)}) k`;

/** The sagas of these subjects that have the status Effect remains, as `machine/subject`. */
export async function listWithLeftEffect(sql: Sql, subjects: readonly string[]): Promise<string[]> {
  const changed = await sql.query<InstanceKey>("list unindexed rollbacks", LIST_UNINDEXED, [
    subjects,
  ]);
  const values = [subjects, await readEffectsByName(sql, changed)];
  return (await sql.query<InstanceKey>("list open calls", LIST_WITH_LEFT_EFFECT, values)).map(
    keyOf,
  );
}

/** What an erasure keeps because of calls that are not settled. */
export interface OpenCalls {
  /** The instances that have one, and their ancestors, as `machine/subject`. */
  readonly keys: readonly string[];
  /** The subjects of their child sagas, and their own unless those are numbers. */
  readonly subjects: readonly string[];
}

/** Find the open calls of these subjects and their child sagas, except in what the operator has named. */
export async function findOpenCalls(
  sql: Sql,
  { subjects: named = [], include = [] }: ErasureTarget,
  subjects: readonly string[],
): Promise<OpenCalls> {
  const unnamed = subjects.filter((subject) => !named.includes(subject));
  const below = (whole: readonly string[], keys: readonly string[]) => {
    const roots = keys.map((key) => instanceOf(key).subject).filter((one) => !whole.includes(one));
    return findDescendants(
      sql,
      [...whole, ...roots],
      async () => (machineId, subject) =>
        !roots.includes(subject) || keys.includes(keyOf({ machineId, subject })),
    );
  };
  if (unnamed.length === 0) return { keys: [], subjects: [] };
  const released = new Set([...named, ...(await below(named, include))]);
  const family = [...unnamed, ...(await findDescendants(sql, unnamed))];
  const unreleased = family.filter((subject) => !released.has(subject));
  const keys = await namedList(sql, "list open calls", LIST_HELD, {
    subjects: unreleased,
    kept: await listWithLeftEffect(sql, unreleased),
    keys: include,
  });
  const own = keys.map((key) => instanceOf(key).subject).filter((subject) => !isSerial(subject));
  const held = [...own, ...(await below(own, keys))];
  return { keys, subjects: [...new Set(held)].filter((subject) => !released.has(subject)) };
}
