import { useQueries } from "@tanstack/react-query";
import { useCallback, useEffect, useMemo, useState } from "react";
import { useTRPC } from "../react.tsx";
import { joinSteps, type StepsPage } from "./join-steps.ts";

/** The loaded steps, oldest first, and a function to load older ones. */
export interface Steps extends StepsPage {
  readonly isReading: boolean;
  readonly error: unknown;
  readonly readOlder: () => void;
}

/**
 * Load an instance's steps page by page, starting with the newest. Past steps never change, so older pages are fetched
 * once. Pages load automatically until they include revision `wanted`, so a link to an old step always works.
 */
export function useSteps(
  { machineId, subject }: { readonly machineId: string; readonly subject: string },
  newest: StepsPage | undefined,
  wanted: number | undefined,
): Steps {
  const trpc = useTRPC();
  const [befores, setBefores] = useState<readonly number[]>([]);
  const { pages, isReading, error } = useQueries({
    queries: befores.map((before) =>
      trpc.instances.history.queryOptions(
        { machineId, subject, before },
        { staleTime: Number.POSITIVE_INFINITY },
      ),
    ),
    combine: (results) => ({
      pages: results.flatMap(({ data }) => data ?? []),
      isReading: results.some(({ isPending }) => isPending),
      error: results.find((result) => result.error)?.error,
    }),
  });
  const { steps, more, earlier, isTorn } = useMemo(() => joinSteps(newest, pages), [newest, pages]);
  const oldest = steps[0]?.revision;
  const readOlder = useCallback(() => {
    if (oldest === undefined || isReading) return;
    setBefores((read) => (read.includes(oldest) ? read : [...read, oldest]));
  }, [oldest, isReading]);
  const isWanted = wanted !== undefined && oldest !== undefined && wanted < oldest && more;
  const mustRead = (isWanted || isTorn) && !error;
  useEffect(() => {
    if (mustRead) readOlder();
  }, [mustRead, readOlder]);
  return { steps, more, earlier, isReading: isReading || mustRead, error, readOlder };
}
