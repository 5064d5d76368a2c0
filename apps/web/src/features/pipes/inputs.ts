import { formatDuration } from "@/lib/format-duration.ts";
import { formatCount } from "@/lib/format-number.ts";
import type { PipeStatus, Pipes } from "./pipes.ts";

/** A dead-letter source or an intake. */
export type Input = Pipes["inputs"][number];

export function inputPipeStatus({ kind, state, failingMs, workers }: Input): PipeStatus {
  const reading = kind === "source" ? "importing" : "receiving";
  const all = workers.reading + workers.failing;
  switch (state) {
    case "reading":
      return workers.failing === 0
        ? { state: "done", text: reading }
        : { state: "stuck", text: `${reading} on ${workers.reading} of ${all} workers` };
    case "failing":
      return { state: "failed", text: `failing for ${formatDuration(failingMs ?? 0)}` };
    case "missing":
      return failingMs === null
        ? { state: "stuck", text: "queue missing (optional)" }
        : { state: "failed", text: "queue missing" };
    case "no-worker":
      return { state: "failed", text: "no worker" };
    case "paused":
      return { state: "unreachable", text: "paused" };
    case "unknown":
      return { state: "waiting", text: "not reported yet" };
  }
}

/** The formatted queue depth, with a label for what it counts. */
export function formatInputDepth({ state, depth, backlog }: Input): string {
  if (depth === null) return state === "reading" ? "not reported" : "unknown";
  return `${formatCount(depth)} ${backlog === null ? "in the queue" : "waiting"}`;
}

/** Sorts inputs that need attention first, and otherwise keeps their order. */
export function worstFirst(inputs: readonly Input[]): readonly Input[] {
  const rank = (input: Input) => ["stuck", "failed"].indexOf(inputPipeStatus(input).state);
  return [...inputs].sort((one, other) => rank(other) - rank(one));
}
