import { appendAudit, takePermits } from "@sagascope/core/internal";
import { fromPg, fromPgPool } from "@sagascope/core/postgres";
import type pg from "pg";
import { authLog } from "./auth-log.ts";

const HOUR_MS = 3_600_000;
/** The maximum audit entries per hour, across all consoles, for requests that need no credentials. */
export const ENTRIES_PER_HOUR = { account: 10, accounts: 100, unknown: 10, registrations: 100 };

/** How a user signs in. */
export type SignInMethod =
  | "password"
  | "authenticator code"
  | "recovery code"
  | "single sign-on"
  | "registration";

/**
 * One attempt to sign in. Never holds text that the user typed, because an unknown email address may really be a
 * password typed into the wrong field.
 */
export interface SignIn {
  readonly method: SignInMethod;
  readonly outcome: "done" | "failed" | "needs second factor";
  readonly user: { readonly id: string; readonly email: string } | undefined;
  readonly reason?: string | undefined;
  readonly detail: Readonly<Record<string, string | null>>;
}

type Budget = readonly [scope: string, entriesMax: number];

/**
 * Record a sign-in attempt. Incomplete sign-ins and registrations always go to the console's log, but to the audit log
 * only within hourly limits. When a limit is reached, one more audit entry records that.
 */
export async function auditSignIn(pool: pg.Pool, signIn: SignIn): Promise<void> {
  const { method, outcome, user, reason } = signIn;
  const actor = user?.email ?? "anonymous";
  const target = user ? `user:${user.id}` : "user:unknown";
  const detail = { method, ...(reason && { cause: reason }), ...signIn.detail };
  const budgets = budgetsOf(signIn);
  if (budgets.length > 0) authLog.info("sign-in", { actor, outcome, ...detail });
  const take = async (key: string, max: number): Promise<boolean> =>
    (await takePermits(fromPg(pool), { key, max, windowMs: HOUR_MS })).granted > 0;

  let entry = {
    actor,
    action: "user.sign_in",
    target,
    outcome: outcome as string,
    reason: reason ? `${method}: ${reason}` : method,
    detail: detail as SignIn["detail"],
  };
  for (const [scope, max] of budgets) {
    if (await take(`audit:${scope}`, max)) continue;
    if (!(await take(`audit-full:${scope}`, 1))) return;
    entry = {
      actor: scope === target ? actor : "anonymous",
      action: "user.sign_in",
      target: scope,
      outcome: "limit reached",
      reason: `over ${max} attempts in an hour; the rest are only in the console's log`,
      detail: {},
    };
  }
  await fromPgPool(pool).transaction("audit sign-in", (sql) => appendAudit(sql, [entry]));
}

/**
 * The hourly audit limits that apply to an attempt. Unknown email addresses have their own limit, so that guessing
 * addresses cannot crowd out the entries for real accounts.
 */
function budgetsOf({ method, outcome, user }: SignIn): readonly Budget[] {
  if (outcome === "done") {
    return method === "registration" ? [["user:new", ENTRIES_PER_HOUR.registrations]] : [];
  }
  if (user === undefined) return [["user:unknown", ENTRIES_PER_HOUR.unknown]];
  return [
    [`user:${user.id}`, ENTRIES_PER_HOUR.account],
    ["user:any", ENTRIES_PER_HOUR.accounts],
  ];
}
