import type { QueryKey } from "@tanstack/react-query";
import { useTRPC } from "@/trpc/react.tsx";
import { useCommandStatus } from "@/trpc/use-command-status.ts";
import type { CommandAnswer } from "./report-format.ts";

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
  return useCommandStatus(answer, (id) => command.queryOptions({ id }), useLetterKeys(letterId));
}
