import { useMutation } from "@tanstack/react-query";
import { useTRPC, useTRPCClient } from "@/trpc/react.tsx";
import { hasEnded, useFollowed } from "@/trpc/use-followed.ts";
import type { InstanceKey } from "../use-instance.ts";
import type { ActionOrder } from "./action-order.ts";
import type { ActionAnswer } from "./report-words.ts";

/** Everything that one request says. */
export interface ActionRequest {
  readonly order: ActionOrder;
  readonly dryRun: boolean;
  readonly reason?: string;
  /** The revision that was looked at; the engine refuses if the instance moved since. */
  readonly ifRevision?: number;
}

/** One way to ask: a dry run, or the real thing. */
export interface ActionDoor {
  readonly ask: (request: ActionRequest) => void;
  /** How far the last request has come; followed until it has ended. */
  readonly answer: ActionAnswer | undefined;
  /** What the last request asked for. */
  readonly asked: ActionRequest | undefined;
  readonly isRunning: boolean;
  readonly error: unknown;
  readonly forget: () => void;
}

/** Asks for actions on an instance, and follows what comes of them. */
export function useAction({ machineId, subject }: InstanceKey): ActionDoor {
  const client = useTRPCClient();
  const { mutate, reset, data, variables, isPending, error } = useMutation({
    mutationFn: ({ order, ...how }: ActionRequest): Promise<ActionAnswer> => {
      const { operations } = client;
      const whom = { machineId, subject, ...how };
      switch (order.kind) {
        case "send":
          return operations.send.mutate({ ...whom, ...withoutKind(order) });
        case "resume":
          return operations.resume.mutate({ ...whom, ...withoutKind(order) });
        case "skip":
          return operations.skip.mutate({ ...whom, ...withoutKind(order) });
        case "compensate":
          return operations.compensate.mutate(whom);
        case "cancel":
          return operations.cancel.mutate(whom);
        case "restart":
          return operations.restart.mutate({ ...whom, ...withoutKind(order) });
        case "rewind":
          return operations.rewind.mutate({ ...whom, ...withoutKind(order) });
        case "migrate":
          return operations.migrate.mutate({ ...whom, ...withoutKind(order) });
      }
    },
  });
  const trpc = useTRPC();
  const changed = [trpc.instances.get, trpc.instances.history].map((read) =>
    read.queryKey({ machineId, subject }),
  );
  const answer = useFollowed(
    data,
    (id) => trpc.operations.command.queryOptions({ id }),
    data?.dryRun ? [] : changed,
  );
  const isRunning = isPending || (answer !== undefined && !hasEnded(answer));
  return { ask: mutate, answer, asked: variables, isRunning, error, forget: reset };
}

function withoutKind<Order extends ActionOrder>({
  kind: _kind,
  ...rest
}: Order): Omit<Order, "kind"> {
  return rest;
}
