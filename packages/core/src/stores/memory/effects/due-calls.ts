import { LARGE_QUEUE } from "../../../ports/call-limits.ts";
import { type DueCalls, isSameKind } from "../../../ports/due-calls.ts";
import type { EffectRow } from "../rows.ts";

/** Count claimable calls by their kind, up to `countMax` of each. */
export function countDueCalls(rows: readonly EffectRow[], countMax: number): readonly DueCalls[] {
  const kinds: (DueCalls & { count: number })[] = [];
  for (const own of rows.flatMap((row) => kindOf(row) ?? [])) {
    const known = kinds.find((one) => isSameKind(one, own));
    if (known === undefined) kinds.push(own);
    else known.count = Math.min(countMax, known.count + 1);
  }
  return kinds;
}

/** A filter that keeps the given number of calls of each kind, and the calls that have no kind. */
export function takeOnly(only: readonly DueCalls[]): (row: EffectRow) => boolean {
  const left = only.map((one) => ({ ...one }));
  return (row) => {
    const own = kindOf(row);
    if (own === undefined) return true;
    const wanted = left.find((one) => isSameKind(one, own));
    return wanted !== undefined && --wanted.count >= 0;
  };
}

function kindOf(row: EffectRow): DueCalls | undefined {
  const { machineId, queue, leasedBy, accepted, attempts, call, src } = row;
  if (queue !== undefined && queue !== LARGE_QUEUE) return undefined;
  const hasFailed = attempts > 0 || call.includes('"earlierAttempts":');
  const isRetry = hasFailed && leasedBy === undefined && accepted === undefined;
  return { machineId, retryOf: isRetry ? src : undefined, isLarge: queue !== undefined, count: 1 };
}
