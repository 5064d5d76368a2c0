import { shownCausesOf } from "@sagascope/core/internal/words";
import type { LiveFilter } from "@/server/live/live-filter.ts";
import { useTRPC } from "./react.tsx";
import { type SubjectKey, subjectKeyOf } from "./subject-key.ts";
import { useLiveQuery } from "./use-live-query.ts";

/**
 * The changes that trigger a refetch of a subject. All instances are watched, because the instance of a producer may
 * start at any time and under any name.
 */
export const SUBJECT_CHANGES: LiveFilter = { anyInstance: true, deadLetters: true, workers: true };

/** Limits how often a subject is refetched. */
export const SUBJECT_PACE = { intervalMs: 1_000 } as const;

/** A subject's diagnosis, with live updates. */
export function useDiagnosis(key: SubjectKey, changes = SUBJECT_CHANGES) {
  const trpc = useTRPC();
  return useLiveQuery(trpc.subjects.diagnosis.queryOptions(subjectKeyOf(key)), changes, {
    ...SUBJECT_PACE,
    // No notification announces an observed event, a repeated lookup, or a change in a child that the role cannot see.
    pollWhile: ({ instances }) =>
      instances.length === 0 ||
      instances.some(({ diagnosis }) =>
        shownCausesOf(diagnosis).some(({ problem }) =>
          ["pending", "awaits-child"].includes(problem.kind),
        ),
      ),
  });
}
