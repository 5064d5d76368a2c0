import { addressOf, fieldKeyOf } from "@sagascope/core/internal";
import { Prisma, type PrismaClient } from "@sagascope/database";
import { type Key, keysQuery } from "./matching-instances.ts";

/** A context field that a machine declares searchable. */
export interface SearchableField {
  readonly id: number;
  readonly machineId: string;
  readonly field: string;
  /** Whether the backfill is still running, so that older instances may be missing from results. */
  readonly isIndexing: boolean;
}

export async function listSearchableFields(prisma: PrismaClient): Promise<SearchableField[]> {
  const rows = await prisma.searchableField.findMany({
    where: { retired: false },
    select: { id: true, machineId: true, field: true, backfillFrom: true },
    orderBy: [{ field: "asc" }, { machineId: "asc" }],
  });
  return rows.map(({ backfillFrom, ...row }) => ({ ...row, isIndexing: backfillFrom !== null }));
}

/**
 * A query for the distinct `machine_id` and `subject` of the instances whose field has this whole value.
 *
 * @param field - undefined for any searchable field
 */
export function fieldKeys(field: string | undefined, value: string): Prisma.Sql {
  const named = field === undefined ? Prisma.empty : Prisma.sql`AND f.field = ${field}`;
  const plain = Prisma.sql`
    SELECT machine_id, subject FROM sagascope.instance_field
    WHERE field_id = ANY (ARRAY(SELECT f.id FROM sagascope.searchable_field f WHERE NOT f.retired ${named}))
      AND key = ${fieldKeyOf(value)} AND whole`;
  const address = addressOf(value);
  const digested =
    address === undefined
      ? Prisma.empty
      : Prisma.sql`UNION ALL
        SELECT a.machine_id, a.subject FROM sagascope.searchable_field f
        JOIN sagascope.instance_address a ON a.field_id = f.id AND a.digest = sagascope.address_digest(f.salt, ${address})
        WHERE NOT f.retired ${named}`;
  const distinct =
    field === undefined || address !== undefined ? Prisma.sql`DISTINCT` : Prisma.empty;
  return Prisma.sql`SELECT ${distinct} v.machine_id, v.subject FROM (${plain} ${digested}) v`;
}

/** {@link fieldKeys} as a condition on a row `i`. */
export function fieldCondition(field: string | undefined, value: string): Prisma.Sql {
  return Prisma.sql`EXISTS (${fieldKeys(field, value)} WHERE v.machine_id = i.machine_id AND v.subject = i.subject)`;
}

const SHOWN_VALUES_MAX = 3;
/** Workers index an instance within this time of its last step. */
const INDEXED_WITHIN_MS = 3_000;

/** An instance's first values of a searchable field, and the number of further ones. None of them is masked. */
export interface FieldValues {
  readonly field: string;
  readonly values: readonly string[];
  readonly more: number;
}

/** Returns the indexed values of each of these instances. */
export async function readFieldValues(
  prisma: PrismaClient,
  keys: readonly Key[],
): Promise<(key: Key) => FieldValues[]> {
  const rows = await prisma.$queryRaw<(Key & FieldValues)[]>`
    SELECT k.machine_id AS "machineId", k.subject, f.field, v.values, v.more FROM (${keysQuery(keys)}) AS k
    CROSS JOIN LATERAL (
      SELECT field_id, (array_agg(value ORDER BY key))[1:${SHOWN_VALUES_MAX}::int] AS values,
             greatest(count(*) - ${SHOWN_VALUES_MAX}::int, 0)::int AS more
      FROM sagascope.instance_field WHERE machine_id = k.machine_id AND subject = k.subject AND whole GROUP BY field_id) v
    JOIN sagascope.searchable_field f ON f.id = v.field_id AND NOT f.retired
    ORDER BY f.id`;
  return ({ machineId, subject }) =>
    rows
      .filter((row) => row.machineId === machineId && row.subject === subject)
      .map(({ field, values, more }) => ({ field, values, more }));
}

/** Whether the values of one of these instances may be about to change. No notification announces that. */
export function mayAwaitIndexing(instances: readonly { readonly updatedAt: Date }[]): boolean {
  return instances.some(({ updatedAt }) => Date.now() - updatedAt.getTime() < INDEXED_WITHIN_MS);
}
