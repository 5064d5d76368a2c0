import { RESTART_EVENT } from "@/lib/event-words.ts";
import type { Moment, Step } from "./instance.ts";

/**
 * The restart step that began the saga run containing the viewed step. Undefined in the saga's first run, or if the
 * restart is older than the loaded steps.
 */
export function restartOf({ steps, step }: Pick<Moment, "steps" | "step">): Step | undefined {
  const viewed = step?.revision ?? 0;
  return steps.findLast(({ event, revision }) => event === RESTART_EVENT && revision <= viewed);
}
