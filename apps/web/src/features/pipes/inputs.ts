import { formatDuration } from "@/lib/format-duration.ts";
import { formatCount } from "@/lib/format-number.ts";
import type { Pipes, Standing } from "./pipes.ts";

/** A dead-letter source or an intake. */
export type Input = Pipes["inputs"][number];

export function standingOfInput({ kind, state, failingMs, workers }: Input): Standing {
  const reading = kind === "source" ? "importing" : "receiving";
  const all = workers.reading + workers.failing;
  switch (state) {
    case "reading":
      return workers.failing === 0
        ? { state: "done", words: reading }
        : { state: "stuck", words: `${reading} on ${workers.reading} of ${all} workers` };
    case "failing":
      return { state: "failed", words: `failing for ${formatDuration(failingMs ?? 0)}` };
    case "missing":
      return failingMs === null
        ? { state: "stuck", words: "queue missing (optional)" }
        : { state: "failed", words: "queue missing" };
    case "no-worker":
      return { state: "failed", words: "no worker" };
    case "paused":
      return { state: "unreachable", words: "paused" };
    case "unknown":
      return { state: "waiting", words: "not reported yet" };
  }
}

/** The formatted queue depth, with a label for what it counts. */
export function depthWords({ state, depth, backlog }: Input): string {
  if (depth === null) return state === "reading" ? "not reported" : "unknown";
  return `${formatCount(depth)} ${backlog === null ? "in the queue" : "waiting"}`;
}

/** Sorts inputs that need attention first, and otherwise keeps their order. */
export function worstFirst(inputs: readonly Input[]): readonly Input[] {
  const rank = (input: Input) => ["stuck", "failed"].indexOf(standingOfInput(input).state);
  return [...inputs].sort((one, other) => rank(other) - rank(one));
}
