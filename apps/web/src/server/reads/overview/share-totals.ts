import { countOpenLetters } from "@sagascope/core/internal";
import { fromPrisma } from "@sagascope/core/postgres";
import type { Actor } from "../../access/actor.ts";
import type { Context } from "../../trpc/context.ts";

/** The number of active instances, or of open dead letters, above which totals are reused. */
const SMALL_MAX = 2_000;
const REUSE_MS = 10_000;

/** Runs the reads whose cost grows with an incident. Their results may be up to `reuseMs` old. */
export interface Totals {
  readonly reuseMs: number;
  share<T>(name: string, read: () => Promise<T>): Promise<T>;
}

export const FRESH_TOTALS: Totals = { reuseMs: 0, share: (_name, read) => read() };

/** Share totals among all procedures and callers with the same machines. The size is always checked, so they follow the end of a repair. */
export async function shareTotals({
  reads,
  prisma,
  actor,
}: Pick<Context, "reads" | "prisma"> & { readonly actor: Actor }): Promise<Totals> {
  const scope = JSON.stringify(actor.machines ?? "all");
  const isLarge = await reads.share(`${scope} is large`, async () => {
    if ((await countOpenLetters(fromPrisma(prisma))) > SMALL_MAX) return true;
    // The order is that of `instance_active_idx`, which prevents a sequential scan.
    const beyond = await prisma.$queryRaw<unknown[]>`
      SELECT phase FROM sagascope.instance WHERE status = 'active' ORDER BY machine_id, phase, started_at OFFSET ${SMALL_MAX} LIMIT 1`;
    return beyond.length > 0;
  });
  const reuseMs = isLarge ? REUSE_MS : 0;
  return { reuseMs, share: (name, read) => reads.share(`${scope} ${name}`, read, { reuseMs }) };
}
