import { addressOf, equalValuePattern, fieldKeyOf } from "@sagascope/core/internal";
import { Prisma, type PrismaClient } from "@sagascope/database";

/** A field that a machine or an observer declares searchable. */
export interface SearchableField {
  readonly id: number;
  /** Empty for an observer's. */
  readonly machineId: string;
  /** Empty for a machine's. */
  readonly observer: string;
  readonly field: string;
  /** Whether the backfill is still running, so that older instances may be missing from results. */
  readonly isIndexing: boolean;
}

export async function listSearchableFields(prisma: PrismaClient): Promise<SearchableField[]> {
  const rows = await prisma.searchableField.findMany({
    where: { retired: false },
    select: {
      id: true,
      machineId: true,
      observer: true,
      field: true,
      backfillFrom: true,
      ordersFrom: true,
    },
    orderBy: [{ field: "asc" }, { machineId: "asc" }],
  });
  return rows.map(({ backfillFrom, ordersFrom, ...row }) => ({
    ...row,
    isIndexing: (backfillFrom ?? ordersFrom) !== null,
  }));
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
      AND key = ${fieldKeyOf(value)} AND whole AND value ~ ${equalValuePattern(value, field)}`;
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
