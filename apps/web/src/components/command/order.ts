import type { Answer } from "@sagascope/core";
import type { Seen } from "@sagascope/core/internal";
import { actionName } from "@sagascope/core/internal/words";
import type { RouterInputs, useTRPCClient } from "@/trpc/react.tsx";
import type { ActionParams } from "./action-form.ts";
import type { CommandAnswer } from "./report-format.ts";

type InstanceOrder = ActionParams & { readonly machineId: string; readonly subject: string };

type LetterOrder = {
  readonly id: string;
  /** For a replay or an edit: start from the original, and discard earlier edits. */
  readonly original?: boolean;
} & (
  | { readonly kind: "replay"; readonly force: boolean; readonly answer?: "no-effect" | undefined }
  | { readonly kind: "lookup" }
  | {
      readonly kind: "edit";
      readonly edit: RouterInputs["deadLetters"]["editAndReplay"]["edit"];
      readonly force: boolean;
    }
  | { readonly kind: "resolve"; readonly answer?: Answer | undefined }
  | { readonly kind: "put-back" }
);

/** What an operator asks a worker to do with an instance or a dead letter. */
export type Order = (InstanceOrder | LetterOrder) & {
  /** The facts on which a diagnosis offered it. */
  readonly seen?: Seen | undefined;
};

export interface OrderRequest {
  readonly order: Order;
  readonly dryRun: boolean;
  readonly reason?: string;
  /** The revision that the user saw. The engine refuses an action on an instance that has changed since. */
  readonly ifRevision?: number | undefined;
  /** The facts that the dry run saw, for an order that names none itself. */
  readonly seen?: Seen | undefined;
}

export function isInstanceOrder(order: Order): order is InstanceOrder {
  return "subject" in order;
}

/** Whether an order may be confirmed only after its dry run. */
export function needsDryRun(order: Order): boolean {
  return order.kind === "resolve" ? order.answer !== undefined : order.kind !== "put-back";
}

export function sendOrder(
  { operations, deadLetters }: ReturnType<typeof useTRPCClient>,
  { order, ...how }: OrderRequest,
): Promise<CommandAnswer> {
  const seen = order.seen ?? how.seen;
  if (isInstanceOrder(order)) {
    const { kind, ...input } = order;
    // `ActionParams` pairs each kind with its procedure's input, which TypeScript cannot follow through the index.
    return operations[actionName(kind)].mutate({ ...input, ...how, seen } as never);
  }
  const target = { id: order.id, seen };
  const { dryRun, reason = "" } = how;
  switch (order.kind) {
    case "replay": {
      const input = {
        ...target,
        force: order.force,
        ...(order.answer && { answer: order.answer }),
      };
      if (order.original)
        return deadLetters.replayOriginal.mutate({ ...input, dryRun, reason: how.reason });
      return dryRun
        ? deadLetters.dryRun.mutate(input)
        : deadLetters.replay.mutate({ ...input, reason });
    }
    case "lookup":
      return dryRun
        ? deadLetters.dryRunLookup.mutate(target)
        : deadLetters.lookup.mutate({ ...target, reason });
    case "edit":
      return deadLetters[order.original ? "editOriginalAndReplay" : "editAndReplay"].mutate({
        ...target,
        edit: order.edit,
        force: order.force,
        dryRun,
        reason: how.reason,
      });
    case "put-back":
      return deadLetters.putBack.mutate({ ...target, reason, dryRun });
    case "resolve":
      return dryRun
        ? deadLetters.dryRunResolve.mutate({ ...target, answer: order.answer })
        : deadLetters.resolve.mutate({ ...target, reason, answer: order.answer });
  }
}
