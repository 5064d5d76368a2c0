import { useQuery } from "@tanstack/react-query";
import { useEffect } from "react";
import { useTRPC } from "@/trpc/react.tsx";
import { useMutation } from "@/trpc/use-mutation.ts";

const RUNNING_POLL_MS = 1_000;
/** The polling interval while no verification runs. Polling continues because a deploy makes the result obsolete. */
const IDLE_POLL_MS = 15_000;

/**
 * The verification findings that the running workers report for a machine. Requests a verification if there is none
 * yet.
 */
export function useVerification(machineId: string) {
  const trpc = useTRPC();
  const query = useQuery(
    trpc.machines.verification.queryOptions(
      { machineId },
      {
        refetchInterval: ({ state: { data } }) =>
          data?.status === "running" ? RUNNING_POLL_MS : IDLE_POLL_MS,
      },
    ),
  );
  const request = useMutation(
    trpc.machines.verify.mutationOptions({ onSuccess: () => query.refetch() }),
  );
  const { mutate } = request;
  const isNeeded = query.data?.status === "not_requested";
  useEffect(() => {
    if (isNeeded) mutate({ machineId });
  }, [isNeeded, machineId, mutate]);
  return { query, requestError: isNeeded ? request.error : null };
}
