import { appendAudit, takePermits } from "@sagascope/core/internal";
import { fromPgPool } from "@sagascope/core/postgres";
import { logError } from "../http/log.ts";
import type { Context } from "../trpc/context.ts";

/** The maximum refused unseals audited per hour for each user or token, across all consoles. */
export const REFUSALS_PER_HOUR = 20;
const HOUR_MS = 3_600_000;

/**
 * Audit an unseal that was refused because the caller lacks the permission, the token scope or access to the machine;
 * `unsealLetter` audits other refusals. Anonymous requests are not audited. Never rejects, because the request is
 * refused whether or not auditing succeeds.
 */
export async function auditRefusedUnseal(ctx: Context, input: unknown, why: string): Promise<void> {
  try {
    const token = ctx.actor === undefined ? await ctx.findToken?.() : undefined;
    const who = ctx.actor ?? (token && { id: token.id, email: `token:${token.name}` });
    if (who === undefined) return;
    const pool = fromPgPool(ctx.pool);
    const take = async (kind: string, max: number) =>
      (await takePermits(pool, { key: `${kind}:${who.id}`, max, windowMs: HOUR_MS })).granted > 0;
    const isWithin = await take("refused-unseal", REFUSALS_PER_HOUR);
    if (!isWithin && !(await take("refused-unseal-limit", 1))) return;
    const detail = {
      why: token === undefined ? why : "the token lacks the scope 'administer'",
      ...(isWithin ? {} : { furtherRefusalsOmitted: true }),
    };
    const entry = {
      actor: who.email,
      action: "unseal",
      target: targetOf(input),
      outcome: "refused",
      detail,
    };
    await pool.transaction("audit refused unseal", (sql) => appendAudit(sql, [entry]));
  } catch (error) {
    logError("a refused unseal could not be audited", {
      requestId: ctx.requestId,
      cause: String(error),
    });
  }
}

/**
 * The audit target. Includes the id only if it is well formed, because the input has not been validated and audit
 * entries cannot be changed.
 */
function targetOf(input: unknown): string {
  const { id } = Object(input) as { readonly id?: unknown };
  return typeof id === "string" && /^[\w-]{1,64}$/.test(id) ? `dead letter ${id}` : "dead letters";
}
