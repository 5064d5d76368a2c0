import { rankOf } from "../../../kernel/priority.ts";
import { inServingOrder } from "../../../kernel/priority-order.ts";
import { LARGE_QUEUE } from "../../../ports/call-limits.ts";
import { countByRank, type DueCalls, isSameKind } from "../../../ports/due-calls.ts";
import type { EffectRow } from "../rows.ts";

/** Count claimable calls by their kind, up to `countMax` of each. */
export function countDueCalls(rows: readonly EffectRow[], countMax: number): readonly DueCalls[] {
  return groupByKind(rows).map(({ kind, own }) => ({
    ...kind,
    ...countByRank(own.map(rankOfRow), countMax),
  }));
}

/** Keep the given number of calls of each kind, and the calls that have no kind. */
export function takeOnly(
  rows: readonly EffectRow[],
  only: readonly DueCalls[] | undefined,
): readonly EffectRow[] {
  if (only === undefined) return rows;
  const chosen = new Set(
    groupByKind(rows).flatMap(({ kind, own }) => {
      const { count = 0, oldestCount = 0 } = only.find((one) => isSameKind(one, kind)) ?? {};
      return inServingOrder(own, oldestCount, rankOfRow).slice(0, count);
    }),
  );
  return rows.filter((row) => chosen.has(row) || kindOf(row) === undefined);
}

export function rankOfRow({ priority }: EffectRow): number {
  return rankOf(priority);
}

function groupByKind(rows: readonly EffectRow[]) {
  const groups: { readonly kind: DueCalls; readonly own: EffectRow[] }[] = [];
  for (const row of rows) {
    const kind = kindOf(row);
    if (kind === undefined) continue;
    const known = groups.find((one) => isSameKind(one.kind, kind));
    if (known === undefined) groups.push({ kind, own: [row] });
    else known.own.push(row);
  }
  return groups;
}

function kindOf(row: EffectRow): DueCalls | undefined {
  const { machineId, queue, leasedBy, accepted, attempts, call, src } = row;
  if (queue !== undefined && queue !== LARGE_QUEUE) return undefined;
  const hasFailed = attempts > 0 || call.includes('"earlierAttempts":');
  const isRetry = hasFailed && leasedBy === undefined && accepted === undefined;
  return { machineId, retryOf: isRetry ? src : undefined, isLarge: queue !== undefined, count: 1 };
}
