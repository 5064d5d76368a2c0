import type { ReactNode } from "react";
import { sentence } from "@/lib/sentence.ts";
import type { LiveState } from "@/trpc/live-store.ts";
import { Note } from "@/ui/note.tsx";

/**
 * The warnings shown at the top of every page when data cannot be loaded, no worker is alive, or live updates are
 * disconnected. Undefined if none applies.
 */
export function bannersOf(
  state: LiveState,
  workersAlive: number | undefined,
  failure?: string,
): ReactNode {
  if (failure !== undefined) {
    return (
      <Note kind="bad" title="The console cannot load data.">
        {sentence(failure)}. This page may be out of date; it refreshes when the connection is
        restored.
      </Note>
    );
  }
  if (workersAlive !== 0 && state !== "stale") return undefined;
  return (
    <>
      {workersAlive === 0 && (
        <Note kind="bad" title="No worker is alive.">
          Events are stored and commands wait until one starts, or a stalled one recovers.
        </Note>
      )}
      {state === "stale" && (
        <Note kind="warn" title="Live updates are disconnected.">
          Pages refresh every few seconds until the connection is restored.
        </Note>
      )}
    </>
  );
}
