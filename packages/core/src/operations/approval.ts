import { SagascopeError } from "../kernel/errors.ts";
import { OperationRefusedError } from "./errors.ts";

/** How long a request can be approved and used. */
export const APPROVAL_TTL_MS = 24 * 60 * 60 * 1000;

/** The permission that an action needs. Its approver needs the same one. */
export type ApprovalPermission = "replay" | "resolve" | "operate" | "erase";

/** A signed-in user, or an API token. */
export interface ConsoleAccount {
  readonly id: string;
  readonly tokenId?: string;
}

/** The part of a request for a real bulk job or an erasure that approval depends on. */
export interface ApprovalRequester {
  readonly actor: string;
  /** Absent with direct database access. */
  readonly account?: ConsoleAccount;
  /** Only ask for approval: start nothing, even if it is approved or needs no approval. */
  readonly requestOnly?: boolean;
}

/** Nothing was started, and a request for approval is stored. */
export class ApprovalRequestedError extends SagascopeError {
  readonly code = "APPROVAL_REQUESTED";
  readonly fault = "caller";
}

export function approvalRefused(problem: string): OperationRefusedError {
  return new OperationRefusedError(`approval: ${problem}`);
}
