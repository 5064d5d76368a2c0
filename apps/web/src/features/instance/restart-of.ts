import { RESTART_EVENT } from "@/lib/event-words.ts";
import type { Moment, Step } from "./instance.ts";

/** The restart that began the run of the viewed step; undefined in the first run, or if it is older than the loaded steps. */
export function restartOf({ steps, step }: Pick<Moment, "steps" | "step">): Step | undefined {
  const viewed = step?.revision ?? 0;
  return steps.findLast(({ event, revision }) => event === RESTART_EVENT && revision <= viewed);
}
