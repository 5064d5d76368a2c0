import { appendAudit, instanceTarget, type TokenGrant } from "@sagascope/core/internal";
import { fromPgPool, type Sql } from "@sagascope/core/postgres";
import type pg from "pg";
import { REASON_MAX } from "../../lib/reason-length.ts";

/** A request of the client API that changes an instance. Its payload is not audited. */
export interface AuditedRequest {
  readonly action: "start" | "send" | "cancel" | "undo" | "wake";
  readonly reason: string | undefined;
  /** The type of the event that is sent. */
  readonly event?: string;
}

/** Run `store` and append the request's audit entry, in one transaction. */
export function auditedWrite<Result>(
  pool: pg.Pool,
  {
    token,
    machine,
    subject,
  }: { readonly token: TokenGrant; readonly machine: string; readonly subject: string },
  { action, reason, event }: AuditedRequest,
  store: (transaction: Sql) => Promise<Result>,
): Promise<Result> {
  return fromPgPool(pool).transaction("audit client request", async (sql) => {
    const result = await store(sql);
    await appendAudit(sql, [
      {
        actor: `token:${token.name}`,
        action: `client.${action}`,
        target: instanceTarget({ machineId: machine, subject }),
        ...(reason?.trim() ? { reason: storable(reason) } : {}),
        outcome: "accepted",
        detail: { tokenId: token.id, ...(event === undefined ? {} : { event }) },
      },
    ]);
    return result;
  });
}

/**
 * Truncate a reason, which may be any text, and replace NUL and lone surrogates. The audit log cannot store those, and
 * must hash exactly what it stores.
 */
function storable(reason: string): string {
  return reason
    .trim()
    .slice(0, REASON_MAX)
    .replace(/[\0\p{Surrogate}]/gu, "\uFFFD");
}
