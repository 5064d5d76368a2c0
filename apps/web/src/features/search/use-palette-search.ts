import { silentIntakesText } from "@sagascope/core/internal/words";
import { useQueryClient } from "@tanstack/react-query";
import { useCallback } from "react";
import { paths } from "@/lib/paths.ts";
import { useTRPC } from "@/trpc/react.tsx";
import type { PaletteResults } from "@/ui/palette-types.ts";
import { toGroups, toMoreGroups } from "./palette-groups.ts";
import { declareTexts, unsearchedTitle } from "./unsearched-words.ts";

const FRESH_MS = 2_000; // how long results are cached, so that deleting the last character reuses them

/** The palette's search function. Its identity is stable for the lifetime of the page. */
export function usePaletteSearch(): (text: string, signal: AbortSignal) => Promise<PaletteResults> {
  const trpc = useTRPC();
  const queryClient = useQueryClient();
  return useCallback(
    async (text) => {
      const startedAt = performance.now();
      const options = trpc.search.all.queryOptions({ text }, { staleTime: FRESH_MS });
      const answer = await queryClient.fetchQuery(options);
      const groups = toGroups(answer);
      const { silentIntakes, unsearched } = answer;
      const hints = [
        silentIntakesText(silentIntakes),
        unsearched && `${unsearchedTitle(unsearched)}.`,
        ...(unsearched ? declareTexts(unsearched) : []),
      ];
      return {
        groups: groups.length === 0 ? [] : [...groups, ...toMoreGroups(answer, paths.search(text))],
        found: groups.reduce((sum, group) => sum + group.items.length, 0),
        emptyHint: hints.filter(Boolean).join(" "),
        tookMs: performance.now() - startedAt,
      };
    },
    [trpc, queryClient],
  );
}
