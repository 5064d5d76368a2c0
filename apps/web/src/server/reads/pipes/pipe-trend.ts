import type { PipeKind, PipeSample, SampledBucket } from "@sagascope/core/internal";
import type { Buckets } from "../overview/overview-range.ts";

/** The backlog per bucket; null if no sample was recorded. */
export interface TrendValues {
  readonly waiting: readonly (number | null)[];
  /** The age of the oldest pending item. */
  readonly ageMs: readonly (number | null)[];
}

/** The trend of one feed, relay or machine. */
export interface TrendLine extends TrendValues {
  readonly kind: Exclude<PipeKind, "all">;
  readonly project: string;
  readonly name: string;
}

/** The backlog over the chart's range. A bucket with several samples shows their maximum. */
export interface PipeTrend {
  /** The start of the first bucket. */
  readonly sinceMs: number;
  readonly bucketMs: number;
  /** The current backlog of all relays and machines. */
  readonly now: { readonly waiting: number; readonly ageMs: number };
  /** Relays and machines together. */
  readonly all: TrendValues;
  /** Only consumers that had a backlog. */
  readonly lines: readonly TrendLine[];
  /** The number of completed buckets in which no worker recorded a sample. */
  readonly missing: number;
}

interface Line {
  readonly of: Pick<TrendLine, "project" | "name"> & { readonly kind: PipeKind };
  /** The sampled backlog, keyed by bucket index. */
  readonly seen: Map<number, { readonly waiting: number; readonly ageMs: number }>;
}

/**
 * Combine the recorded samples with the current backlog, which goes into the last bucket. A consumer that is absent
 * from a sampled bucket had no backlog. In an unsampled bucket the backlog is unknown.
 */
export function pipeTrend(
  { sinceMs, bucketMs, count }: Buckets,
  recorded: readonly SampledBucket[],
  current: readonly PipeSample[],
  now: Date,
): PipeTrend {
  const last = count - 1;
  const lines = new Map<string, Line>();
  const sampled = new Set<number>([last]);
  const addSample = (of: Line["of"], bucket: number, waiting: number, ageMs: number): void => {
    const key = `${of.kind} ${of.project} ${of.name}`;
    const line = lines.get(key) ?? { of, seen: new Map() };
    lines.set(key, line);
    const before = line.seen.get(bucket) ?? { waiting: 0, ageMs: 0 };
    line.seen.set(bucket, {
      waiting: Math.max(before.waiting, waiting),
      ageMs: Math.max(before.ageMs, ageMs),
    });
  };
  for (const sample of recorded) {
    const { bucket, waiting, ageMs } = sample;
    if (bucket < 0 || bucket > last) continue;
    sampled.add(bucket);
    addSample(sample, bucket, waiting, ageMs);
  }
  for (const sample of current) addSample(sample, last, sample.waiting, ageOf(sample, now));
  const valuesOf = (line: Line | undefined): TrendValues => {
    const at = (bucket: number) =>
      sampled.has(bucket) ? (line?.seen.get(bucket) ?? NOTHING) : UNKNOWN;
    const buckets = Array.from({ length: count }, (_bucket, bucket) => at(bucket));
    return {
      waiting: buckets.map(({ waiting }) => waiting),
      ageMs: buckets.map(({ ageMs }) => ageMs),
    };
  };
  const named = [...lines.values()].flatMap((line): readonly TrendLine[] => {
    const { kind, project, name } = line.of;
    return kind === "all" ? [] : [{ kind, project, name, ...valuesOf(line) }];
  });
  const all = current.find(({ kind }) => kind === "all");
  return {
    sinceMs,
    bucketMs,
    lines: named,
    now: all === undefined ? NOTHING : { waiting: all.waiting, ageMs: ageOf(all, now) },
    all: valuesOf([...lines.values()].find(({ of }) => of.kind === "all")),
    missing: count - sampled.size,
  };
}

const NOTHING = { waiting: 0, ageMs: 0 } as const;
const UNKNOWN = { waiting: null, ageMs: null } as const;

function ageOf({ oldestAt }: PipeSample, now: Date): number {
  return oldestAt === null ? 0 : Math.max(0, now.getTime() - oldestAt.getTime());
}
