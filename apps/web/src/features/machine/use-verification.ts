import { useMutation, useQuery } from "@tanstack/react-query";
import { useEffect } from "react";
import { useTRPC } from "@/trpc/react.tsx";

const WHILE_RUNNING_MS = 1_000;
/** A deploy makes the answer obsolete. */
const OTHERWISE_MS = 15_000;

/** The running workers' findings for a machine. Asks for them if no one has yet. */
export function useVerification(machineId: string) {
  const trpc = useTRPC();
  const query = useQuery(
    trpc.machines.verification.queryOptions(
      { machineId },
      {
        refetchInterval: ({ state: { data } }) =>
          data?.status === "running" ? WHILE_RUNNING_MS : OTHERWISE_MS,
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
