import type { QueryKey } from "@tanstack/react-query";
import { useTRPC } from "@/trpc/react.tsx";
import { useFollowed } from "@/trpc/use-followed.ts";
import type { CommandAnswer } from "./report-words.ts";

/** The queries that a command on a dead letter invalidates. */
export function useLetterKeys(id: string): readonly QueryKey[] {
  const { get, history } = useTRPC().deadLetters;
  return [get.queryKey({ id }), history.queryKey({ id })];
}

/** Follows a command until it finishes, then refetches its dead letter. */
export function useCommand(
  letterId: string,
  answer: CommandAnswer | undefined,
): CommandAnswer | undefined {
  const { command } = useTRPC().deadLetters;
  return useFollowed(answer, (id) => command.queryOptions({ id }), useLetterKeys(letterId));
}
