import { SagascopeError } from "../kernel/errors.ts";
import { OperationRefusedError } from "./errors.ts";

/** How long an approval request can be approved and used. */
export const APPROVAL_TTL_MS = 24 * 60 * 60 * 1000;

/** The permission that an action needs. Its approver needs the same one. */
export type ApprovalPermission = "replay" | "resolve" | "operate" | "erase";

/** A signed-in user, or an API token. */
export interface ConsoleAccount {
  readonly id: string;
  readonly tokenId?: string;
}

/** The fields of a real bulk job or erasure request that approval depends on. */
export interface ApprovalRequester {
  readonly actor: string;
  /** Absent with direct database access. */
  readonly account?: ConsoleAccount;
  /** Only request approval. Nothing starts, even if the action is already approved or needs no approval. */
  readonly requestOnly?: boolean;
}

/** The action was not started; an approval request was stored instead. */
export class ApprovalRequestedError extends SagascopeError {
  readonly code = "APPROVAL_REQUESTED";
  readonly fault = "caller";
}

export function approvalRefused(problem: string): OperationRefusedError {
  return new OperationRefusedError(`approval: ${problem}`);
}
