import { useEffect, useState } from "react";
import { isJobInProgress, type Job } from "@/components/jobs/job-format.ts";
import { countFinishedItems } from "@/lib/job-start.ts";

/** How many of a job's items had finished at a given time. */
export interface Sample {
  readonly atMs: number;
  readonly ended: number;
}

const WINDOW_MS = 10_000;

/** Items per second across the samples; undefined until they span at least a second. */
export function speedOf(samples: readonly Sample[]): number | undefined {
  const [first] = samples;
  const last = samples.at(-1);
  if (!first || !last || last.atMs - first.atMs < 1_000) return undefined;
  return ((last.ended - first.ended) * 1_000) / (last.atMs - first.atMs);
}

/** A job's current speed, measured from the updates that this page has received. */
export function useSpeed(job: Job, seenAtMs: number): number | undefined {
  const [samples, setSamples] = useState<readonly Sample[]>([]);
  const ended = countFinishedItems(job);
  useEffect(() => {
    setSamples((old) => [
      ...old.filter(({ atMs }) => atMs > seenAtMs - WINDOW_MS && atMs < seenAtMs),
      { atMs: seenAtMs, ended },
    ]);
  }, [seenAtMs, ended]);
  return isJobInProgress(job) ? speedOf(samples) : undefined;
}
