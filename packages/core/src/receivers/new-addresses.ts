import type { ListedAddress } from "../brokers/broker-monitor.ts";

/** An address that has appeared since the broker was first listed, and that the project does not observe. */
export interface NewAddress extends Omit<ListedAddress, "isObserved"> {
  readonly firstSeenMs: number;
}

/** All that is stored about a broker's addresses. */
export interface SurveyRecord {
  readonly atMs: number;
  /** The project's topics that the broker feeds. */
  readonly topics: readonly string[];
  /** The addresses that are not new: those of the first listing, and those that were ever observed. */
  readonly known: readonly string[];
  readonly found: readonly NewAddress[];
}

const idOf = ({ kind, name, key }: Omit<ListedAddress, "isObserved">): string =>
  JSON.stringify([kind, name, key]);

/** The record after a listing. What the first listing has was left out on purpose. */
export function addListing(
  before: SurveyRecord | undefined,
  listed: readonly ListedAddress[],
  { atMs, topics }: Pick<SurveyRecord, "atMs" | "topics">,
): SurveyRecord {
  const accepted = listed.filter(({ isObserved }) => isObserved || before === undefined);
  const known = new Set([...(before?.known ?? []), ...accepted.map(idOf)]);
  const seen = new Map(before?.found.map((one) => [idOf(one), one.firstSeenMs]));
  const found = new Map<string, NewAddress>();
  for (const { isObserved: _, ...address } of listed) {
    const id = idOf(address);
    if (known.has(id) || found.has(id)) continue;
    found.set(id, { ...address, firstSeenMs: seen.get(id) ?? atMs });
  }
  return { atMs, topics, known: [...known], found: [...found.values()] };
}
