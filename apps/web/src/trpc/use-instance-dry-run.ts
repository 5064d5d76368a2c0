import { useMutation } from "@tanstack/react-query";
import { useRouter } from "next/navigation";
import { paths } from "@/lib/paths.ts";
import { useTRPC } from "./react.tsx";

/**
 * Stores a fixed selection of instances together with the action to apply. Unless the selection is empty, then starts a
 * dry run of that action and opens its page.
 */
export function useInstanceDryRun() {
  const trpc = useTRPC();
  const router = useRouter();
  const dryRun = useMutation(
    trpc.instanceJobs.dryRun.mutationOptions({
      onSuccess: ({ id }) => router.push(paths.replayJob(id)),
    }),
  );
  const preview = useMutation(
    trpc.instanceJobs.preview.mutationOptions({
      onSuccess: ({ id, hash, instances }) => {
        if (instances > 0) dryRun.mutate({ selectionId: id, hash });
      },
    }),
  );
  return {
    start: preview.mutate,
    reset: preview.reset,
    isEmpty: preview.data?.instances === 0,
    isBusy: preview.isPending || dryRun.isPending || dryRun.isSuccess,
    error: preview.error ?? dryRun.error,
  };
}
