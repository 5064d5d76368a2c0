import { isReferring } from "@sagascope/core/internal";
import { fromPrisma } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";

const READ_CALLS =
  "SELECT id::text, sagascope.whole(call) AS call FROM sagascope.effect WHERE id = ANY ($1::bigint[])";

/** Restore the results in calls that Prisma has read. A call that was deleted meanwhile is left out. */
export async function withWholeCalls<Row extends { readonly id: bigint; readonly call: unknown }>(
  prisma: PrismaClient,
  rows: readonly Row[],
): Promise<Row[]> {
  const ids = rows.filter(({ call }) => isReferring(call)).map(({ id }) => String(id));
  if (ids.length === 0) return [...rows];
  const sql = fromPrisma(prisma);
  const found = await sql.query<{ id: string; call: unknown }>("read calls", READ_CALLS, [ids]);
  const calls = new Map(found.map(({ id, call }) => [BigInt(id), call]));
  return rows.flatMap((row) => {
    if (!isReferring(row.call)) return [row];
    return calls.has(row.id) ? [{ ...row, call: calls.get(row.id) }] : [];
  });
}
