import type { QueryKey } from "@tanstack/react-query";
import { useTRPC, useTRPCClient } from "@/trpc/react.tsx";
import { hasEnded, useCommandStatus } from "@/trpc/use-command-status.ts";
import { useMutation } from "@/trpc/use-mutation.ts";
import { isInstanceOrder, type Order, type OrderRequest, sendOrder } from "./order.ts";
import type { CommandAnswer } from "./report-format.ts";

/** The latest dry run, or the latest real run, of a form. */
export interface Run {
  readonly order: Order | undefined;
  readonly answer: CommandAnswer | undefined;
  readonly isRunning: boolean;
  readonly error: Error | null;
}

/** Submits orders, follows the latest one until it ends, and then refetches what it changed. */
export function useRun(): Run & {
  readonly submit: (request: OrderRequest) => void;
  readonly reset: () => void;
} {
  const trpc = useTRPC();
  const client = useTRPCClient();
  const { mutate, reset, data, variables, isPending, error } = useMutation({
    mutationFn: (request: OrderRequest) => sendOrder(client, request),
  });
  const order = variables?.order;
  const { command } = order && isInstanceOrder(order) ? trpc.operations : trpc.deadLetters;
  const answer = useCommandStatus<CommandAnswer, Error, QueryKey>(
    data,
    // Both procedures return a `CommandAnswer`, but query options are invariant in their result.
    (id) => (command as typeof trpc.operations.command).queryOptions({ id }) as never,
    variables ? changedBy(trpc, variables) : [],
  );
  const isRunning = isPending || (answer !== undefined && !hasEnded(answer));
  return { order, answer, isRunning, error, submit: mutate, reset };
}

function changedBy(
  { deadLetters, instances, subjects }: ReturnType<typeof useTRPC>,
  { order, dryRun }: OrderRequest,
): readonly QueryKey[] {
  const letterKeys = (id: string | undefined): QueryKey[] =>
    id === undefined
      ? []
      : [deadLetters.get.queryKey({ id }), deadLetters.history.queryKey({ id })];
  // A dead letter's history also lists its dry runs.
  if (dryRun) return isInstanceOrder(order) ? [] : letterKeys(order.id);
  // Any member of the target's family may have moved.
  const family = [
    instances.get.queryKey(),
    instances.saga.queryKey(),
    subjects.diagnosis.queryKey(),
  ];
  if (!isInstanceOrder(order)) return [...family, ...letterKeys(order.id)];
  const key = { machineId: order.machineId, subject: order.subject };
  return [
    ...family,
    instances.history.queryKey(key),
    ...letterKeys(order.kind === "resume" ? order.letterId : undefined),
  ];
}
