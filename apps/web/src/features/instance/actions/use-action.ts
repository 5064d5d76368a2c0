import { useMutation } from "@tanstack/react-query";
import { useTRPC, useTRPCClient } from "@/trpc/react.tsx";
import { hasEnded, useCommandStatus } from "@/trpc/use-command-status.ts";
import type { InstanceKey } from "../use-instance.ts";
import type { ActionParams } from "./action-form.ts";
import type { ActionAnswer } from "./report-format.ts";

export interface ActionRequest {
  readonly order: ActionParams;
  readonly dryRun: boolean;
  readonly reason?: string;
  /** The revision that the user saw. The engine refuses the action if the instance has changed since. */
  readonly ifRevision?: number;
}

/** Submits actions and tracks the latest request. The dialog has one runner for dry runs and one for real runs. */
export interface ActionRunner {
  readonly submit: (request: ActionRequest) => void;
  /** The latest request's command, refreshed until it finishes. */
  readonly answer: ActionAnswer | undefined;
  /** The latest request. */
  readonly lastRequest: ActionRequest | undefined;
  readonly isRunning: boolean;
  readonly error: unknown;
  readonly reset: () => void;
}

/** Submits actions on an instance and tracks their commands until they finish. */
export function useAction({ machineId, subject }: InstanceKey): ActionRunner {
  const client = useTRPCClient();
  const { mutate, reset, data, variables, isPending, error } = useMutation({
    mutationFn: ({ order, ...how }: ActionRequest): Promise<ActionAnswer> => {
      const { operations } = client;
      const target = { machineId, subject, ...how };
      switch (order.kind) {
        case "send":
          return operations.send.mutate({ ...target, ...withoutKind(order) });
        case "resume":
          return operations.resume.mutate({ ...target, ...withoutKind(order) });
        case "skip":
          return operations.skip.mutate({ ...target, ...withoutKind(order) });
        case "compensate":
          return operations.compensate.mutate(target);
        case "cancel":
          return operations.cancel.mutate(target);
        case "restart":
          return operations.restart.mutate({ ...target, ...withoutKind(order) });
        case "rewind":
          return operations.rewind.mutate({ ...target, ...withoutKind(order) });
        case "migrate":
          return operations.migrate.mutate({ ...target, ...withoutKind(order) });
      }
    },
  });
  const trpc = useTRPC();
  const changed = [trpc.instances.get, trpc.instances.history].map((read) =>
    read.queryKey({ machineId, subject }),
  );
  const answer = useCommandStatus(
    data,
    (id) => trpc.operations.command.queryOptions({ id }),
    data?.dryRun ? [] : changed,
  );
  const isRunning = isPending || (answer !== undefined && !hasEnded(answer));
  return { submit: mutate, answer, lastRequest: variables, isRunning, error, reset: reset };
}

function withoutKind<Order extends ActionParams>({
  kind: _kind,
  ...rest
}: Order): Omit<Order, "kind"> {
  return rest;
}
