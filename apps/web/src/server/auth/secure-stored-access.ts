import { findRole } from "../access/find-role.ts";
import { database } from "../database/database.ts";
import { env } from "../env.ts";
import { reviewIdentities } from "../people/review-identities.ts";
import { authLog } from "./auth-log.ts";
import { reencryptSecondFactors } from "./second-factor-secrets.ts";
import { fixedLengthMsOf } from "./session-length.ts";

let secured: Promise<void> | undefined;

/**
 * Apply the current security rules to stored identities, links and sessions. Runs once, before the first sign-in; if it
 * fails, the next call retries.
 */
export function secureStoredAccess(): Promise<void> {
  secured ??= secure().catch((error: unknown) => {
    secured = undefined;
    throw error;
  });
  return secured;
}

async function secure(): Promise<void> {
  const { prisma } = database();
  const settings = env();
  for (const { action, detail } of await reviewIdentities(prisma)) {
    authLog.warn("an account had an unverified identity; review it under Settings → Users", {
      action,
      account: detail?.email,
    });
  }
  const accounts = await reencryptSecondFactors();
  if (accounts.length > 0) {
    authLog.warn(
      "second factors cannot be decrypted; set SAGASCOPE_PREVIOUS_AUTH_SECRET to the former BETTER_AUTH_SECRET, or run 'sagascope users reset-second-factor'",
      { accounts },
    );
  }
  if (settings.SAGASCOPE_OIDC_ONLY) {
    await prisma.$executeRaw`DELETE FROM sagascope.session WHERE method IS DISTINCT FROM 'sso'`;
  }
  for (const method of ["password", "sso"]) {
    const lengthMs = fixedLengthMsOf(settings, method);
    if (lengthMs === undefined) continue;
    await prisma.$executeRaw`
      UPDATE sagascope.session SET expires_at = created_at + ${lengthMs}::float8 * interval '1 ms'
      WHERE coalesce(method, 'password') = ${method} AND expires_at > created_at + ${lengthMs}::float8 * interval '1 ms'`;
  }
  for (const { group, role } of settings.SAGASCOPE_OIDC_GROUP_ROLES ?? []) {
    if ((await findRole(prisma, role)) !== undefined) continue;
    authLog.warn("SAGASCOPE_OIDC_GROUP_ROLES names a role that does not exist", { group, role });
  }
}
