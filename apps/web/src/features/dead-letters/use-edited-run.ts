import { useMutation } from "@tanstack/react-query";
import { useCallback, useState } from "react";
import { useTRPC } from "@/trpc/react.tsx";
import type { Edit, EditStep } from "./edit-patch.ts";
import type { CommandAnswer } from "./report-format.ts";
import { useCommand } from "./use-command.ts";

export interface EditedRun {
  readonly answer: CommandAnswer | undefined;
  /** The serialised edit that `answer` belongs to. */
  readonly editText: string;
  readonly isPending: boolean;
  readonly error: unknown;
  readonly run: (edit: readonly EditStep[], reason?: string) => void;
}

/** Replays a dead letter with edited data, as a dry run or for real. */
export function useEditedRun(letterId: string, dryRun: boolean): EditedRun {
  const trpc = useTRPC();
  const { mutate, data, isPending, error } = useMutation(
    trpc.deadLetters.editAndReplay.mutationOptions(),
  );
  const [editText, setEditText] = useState("");
  const run = useCallback(
    (edit: readonly EditStep[], reason?: string) => {
      setEditText(JSON.stringify(edit));
      mutate({ id: letterId, edit: edit as Edit, dryRun, reason });
    },
    [mutate, letterId, dryRun],
  );
  return { answer: useCommand(letterId, data), editText, isPending, error, run };
}
