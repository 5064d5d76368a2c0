const PARTS = /[\p{L}\p{N}]+|[^\p{L}\p{N}]/gu;
const VARIES = "…";

/**
 * The text that the titles of one cause's dead letters have in common: `no stock for order-…`. The caller must mask the
 * titles first.
 */
export function sharedTitle(titles: readonly [string, ...string[]]): string {
  const [first, ...others] = titles;
  return others.reduce(commonText, first);
}

function commonText(one: string, other: string): string {
  if (one === other) return one;
  const left: readonly string[] = one.match(PARTS) ?? [];
  const right: readonly string[] = other.match(PARTS) ?? [];
  const parts =
    left.length === right.length
      ? left.map((part, at) => (part === right[at] ? part : VARIES))
      : commonEnds(left, right);
  return parts.join("").replace(/…(?:[-.:_/@]?…)+/g, VARIES);
}

function commonEnds(left: readonly string[], right: readonly string[]): readonly string[] {
  const length = Math.min(left.length, right.length);
  let head = 0;
  while (head < length && left[head] === right[head]) head += 1;
  let tail = 0;
  while (head + tail < length && left.at(-1 - tail) === right.at(-1 - tail)) tail += 1;
  return [...left.slice(0, head), VARIES, ...left.slice(left.length - tail)];
}

/** What identifies a cause in a list. */
export interface TitledCause {
  readonly title: string;
  /** The event type or, for a failed call, the service. */
  readonly eventType: string;
  readonly consumer: string;
}

/** A cause's title, followed by its service, event type or consumer if other causes of the list have the same title. */
export function distinctTitle(cause: TitledCause, causes: readonly TitledCause[]): string {
  const twins = causes.filter(({ title }) => title === cause.title);
  const differences = (["consumer", "eventType"] as const)
    .filter((field) => cause[field] !== "" && twins.some((twin) => twin[field] !== cause[field]))
    .map((field) => cause[field]);
  return differences.length === 0 ? cause.title : `${cause.title} (${differences.join(", ")})`;
}
