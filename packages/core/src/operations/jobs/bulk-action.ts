import type { JsonValue } from "../../kernel/json.ts";
import { BULK_ACTIONS, isBulkAction } from "../../ports/replay-jobs.ts";
import { OperationRefusedError } from "../errors.ts";
import { parseInstanceAction } from "../instances/instance-action.ts";

/**
 * The most instances in one selection. Limited because the process that freezes a selection holds all its keys in
 * memory.
 */
export const SELECTED_INSTANCES_MAX = 100_000;

/**
 * An action that can be applied to many instances. It has no parameter that is specific to one instance, such as a
 * revision.
 */
export type BulkAction =
  | { readonly kind: "send"; readonly event: string; readonly payload?: JsonValue }
  | { readonly kind: "resume"; readonly call?: string }
  | { readonly kind: "retry" }
  | { readonly kind: "cancel" }
  | { readonly kind: "compensate" }
  | { readonly kind: "undo"; readonly force?: boolean }
  | { readonly kind: "restart"; readonly repeat?: readonly string[]; readonly force?: boolean }
  | {
      readonly kind: "migrate";
      readonly version?: string;
      readonly states?: Readonly<Record<string, string>>;
      readonly force?: boolean;
    };

/** An instance as it was when it was selected. */
export interface InstanceTarget {
  readonly subject: string;
  readonly revision: number;
}

/** @throws {OperationRefusedError} if the action is malformed, or cannot be applied in bulk */
export function parseBulkAction({ kind, ...parameters }: BulkAction): BulkAction {
  if (!isBulkAction(kind)) {
    throw new OperationRefusedError(
      `a bulk action must be one of ${BULK_ACTIONS.join(", ")}, got '${kind}'`,
    );
  }
  const single = ["ifRevision", "revision", "letterId", "abandonPivot", "answer"].find(
    (name) => name in parameters,
  );
  if (single !== undefined)
    throw new OperationRefusedError(
      `${kind}: '${single}' applies to a single instance: leave it out of a bulk action`,
    );
  return parseInstanceAction(kind, parameters) as BulkAction;
}

/**
 * Whether the action also applies to instances that ended in a dead-letter state, which only resume does. Otherwise
 * actions apply to active instances, except restart, which applies only to failed sagas, and undo, only to completed ones.
 */
export function appliesToFailed({ kind }: Pick<BulkAction, "kind">): boolean {
  return kind === "resume";
}
