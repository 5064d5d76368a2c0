import { fieldKeyOf } from "@sagascope/core/internal";
import { Prisma, type PrismaClient } from "@sagascope/database";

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
  return Prisma.sql`
    SELECT ${field === undefined ? Prisma.sql`DISTINCT` : Prisma.empty} v.machine_id, v.subject FROM sagascope.instance_field v
    WHERE v.field_id = ANY (ARRAY(SELECT f.id FROM sagascope.searchable_field f WHERE NOT f.retired ${named}))
      AND v.key = ${fieldKeyOf(value)} AND v.whole`;
}

/** {@link fieldKeys} as a condition on a row `i`. */
export function fieldCondition(field: string | undefined, value: string): Prisma.Sql {
  return Prisma.sql`EXISTS (${fieldKeys(field, value)} AND v.machine_id = i.machine_id AND v.subject = i.subject)`;
}
