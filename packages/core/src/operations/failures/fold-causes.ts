import { foldId } from "../../dead-letters/folded-causes.ts";

/** The fewest small causes at one place that are folded. */
const FOLDED_MIN = 5;
/** The most causes of a place that stay apart from its fold, whose id lists them. */
const APART_MAX = 10;
/** A cause is large if it is this many times the place's median, or has both this size and this share of the place. */
const LARGE = { timesMedian: 5, count: 10, share: 0.1 };
/** The most causes that a fold names. */
export const NAMED_CAUSES_MAX = 8;

interface Counted {
  readonly fingerprint: string;
  readonly count: number;
  /** Keeps it apart, however small. */
  readonly hasRisen?: boolean;
}

/** One cause, or the fold of many. */
export interface CauseGroup<Cause> {
  /** The cause's fingerprint, or the fold's id. */
  readonly id: string;
  readonly isFold: boolean;
  readonly count: number;
  /** Largest first. */
  readonly causes: readonly Cause[];
}

/**
 * Fold the small causes of each place into one group, as when an error names its customer.
 *
 * @param placeOf - the `Fold.scope`, and whatever else the causes of a fold must share
 */
export function foldCauses<Cause extends Counted>(
  causes: readonly Cause[],
  placeOf: (cause: Cause) => readonly [scope: string, ...others: string[]],
): CauseGroup<Cause>[] {
  const places = new Map<string, { scope: string; all: Cause[] }>();
  for (const cause of causes) {
    const key = placeOf(cause);
    const place = places.get(key.join("\0")) ?? { scope: key[0], all: [] };
    place.all.push(cause);
    places.set(key.join("\0"), place);
  }
  return [...places.values()].flatMap(({ scope, all }) => {
    all.sort(
      (one, other) => other.count - one.count || (one.fingerprint < other.fingerprint ? -1 : 1),
    );
    const median = all[Math.floor(all.length / 2)]?.count ?? 0;
    const largeMin = Math.min(
      median * LARGE.timesMedian,
      Math.max(LARGE.count, sumOf(all) * LARGE.share),
    );
    const apart = all
      .filter(({ count, hasRisen }) => count >= largeMin || hasRisen)
      .slice(0, APART_MAX);
    const small = all.filter((cause) => !apart.includes(cause));
    if (small.length < FOLDED_MIN) return all.map(alone);
    const id = foldId({ scope, except: apart.map(({ fingerprint }) => fingerprint) });
    return [...apart.map(alone), { id, isFold: true, count: sumOf(small), causes: small }];
  });
}

function alone<Cause extends Counted>(cause: Cause): CauseGroup<Cause> {
  return { id: cause.fingerprint, isFold: false, count: cause.count, causes: [cause] };
}

function sumOf(causes: readonly Counted[]): number {
  return causes.reduce((total, { count }) => total + count, 0);
}
