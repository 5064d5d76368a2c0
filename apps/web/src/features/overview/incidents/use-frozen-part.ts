import { type JobSelection, ofInstances } from "@/components/jobs/bulk-format.ts";
import { parametersOf } from "@/components/jobs/job-words.ts";
import { useTRPCClient } from "@/trpc/react.tsx";
import { useMutation } from "@/trpc/use-mutation.ts";
import type { Part } from "../overview.ts";
import type { Choice } from "./part-choices.ts";

interface Request {
  readonly part: Part;
  readonly choice: Choice;
  /** The steps that a restart may run twice. */
  readonly repeat: readonly string[];
}

/** Freezes a part's dead letters or instances, as they are now, for a choice. */
export function useFrozenPart() {
  const { replayJobs, instanceJobs } = useTRPCClient();
  return useMutation({
    async mutationFn({ part, choice, repeat }: Request): Promise<JobSelection> {
      const { kind } = choice;
      if (
        part.kind === "letters" &&
        (kind === "replay" || kind === "resolve" || kind === "lookup")
      ) {
        const all = await replayJobs.preview.mutate({
          ...part.filter,
          project: part.project,
          purpose: kind,
        });
        const { answer } = parametersOf(choice);
        const { id } = answer
          ? await replayJobs.withAnswer.mutate({ selectionId: all.id, answer })
          : all;
        return { ...(await replayJobs.selection.query({ id })), kind };
      }
      const { id, hash, instances } = await instanceJobs.preview.mutate(
        part.kind === "letters"
          ? {
              machine: part.filter.machine,
              cause: part.filter.cause,
              phase: "failed",
              action: { kind: "resume" },
            }
          : {
              ...part.filter,
              action:
                kind === "restart"
                  ? { kind, repeat: repeat.length > 0 ? [...repeat] : undefined }
                  : { kind: "retry" },
            },
      );
      return ofInstances({ ...choice, id, hash, letters: instances });
    },
  });
}
