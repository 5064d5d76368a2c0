import type { Client } from "@sagascope/core";
import { appendAudit, clientOn, instanceTarget, type TokenGrant } from "@sagascope/core/internal";
import { fromPgPool } from "@sagascope/core/postgres";
import type pg from "pg";
import { REASON_MAX } from "../../lib/reason-length.ts";

/** A request of the client API that changes an instance. Its payload is not audited. */
export interface ClientWrite<Result> {
  readonly action: "start" | "send" | "cancel" | "wake";
  readonly reason: string | undefined;
  /** The type of the event that is sent. */
  readonly event?: string;
  readonly run: (client: Client) => Promise<Result>;
}

/** Store the event and its audit entry in one transaction. */
export function auditedWrite<Result>(
  pool: pg.Pool,
  {
    token,
    machine,
    subject,
  }: { readonly token: TokenGrant; readonly machine: string; readonly subject: string },
  { action, reason, event, run }: ClientWrite<Result>,
): Promise<Result> {
  return fromPgPool(pool).transaction("audit client request", async (sql) => {
    // Use a client on this transaction, because the process's shared client would need a second connection while this
    // one is held. The subscription is a stub, because writes never subscribe.
    const result = await run(clientOn(sql, async () => ({ close: async () => {} })));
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
