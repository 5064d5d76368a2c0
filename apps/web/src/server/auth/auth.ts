import { betterAuth } from "better-auth";
import { prismaAdapter } from "better-auth/adapters/prisma";
import { admin } from "better-auth/plugins/admin";
import { adminAc, userAc } from "better-auth/plugins/admin/access";
import type { genericOAuth } from "better-auth/plugins/generic-oauth";
import { twoFactor } from "better-auth/plugins/two-factor";
import { PASSWORD_LENGTH_MAX, PASSWORD_LENGTH_MIN } from "@/lib/password-length.ts";
import { database } from "../database/database.ts";
import { type Env, env } from "../env.ts";
import { ownOrigins } from "../http/same-origin.ts";
import { OIDC_PROVIDER } from "../people/unverified-access.ts";
import { authAttempt } from "./auth-attempt.ts";
import { fixedLengthMsOf, SESSION_IDLE_MS } from "./session-length.ts";

export type Auth = ReturnType<typeof makeAuth>;

let instance: Auth | undefined;

/**
 * The better-auth instance for sessions and passwords, which never contacts the OIDC issuer. Created on first use, so
 * that a build needs no secret or database.
 */
export function auth(): Auth {
  instance ??= makeAuth(env());
  return instance;
}

/** Create a better-auth instance. All instances share their users and sessions. */
export function makeAuth(settings: Env, plugins: readonly ReturnType<typeof genericOAuth>[] = []) {
  const { BETTER_AUTH_SECRET, PORT, SAGASCOPE_PUBLIC_URL, SAGASCOPE_SIGN_UP_ROLE } = settings;
  return betterAuth({
    appName: "Sagascope",
    secret: BETTER_AUTH_SECRET,
    baseURL: SAGASCOPE_PUBLIC_URL ?? `http://localhost:${PORT}`,
    trustedOrigins: (request) => (request ? ownOrigins(request.headers, SAGASCOPE_PUBLIC_URL) : []),
    database: prismaAdapter(database().prisma, { provider: "postgresql", transaction: true }),
    telemetry: { enabled: false },
    onAPIError: { errorURL: "/sign-in" },
    emailAndPassword: {
      enabled: !settings.SAGASCOPE_OIDC_ONLY,
      disableSignUp: SAGASCOPE_SIGN_UP_ROLE === undefined,
      minPasswordLength: PASSWORD_LENGTH_MIN,
      maxPasswordLength: PASSWORD_LENGTH_MAX,
    },
    session: {
      expiresIn: (settings.SAGASCOPE_SESSION_LENGTH ?? SESSION_IDLE_MS) / 1_000,
      disableSessionRefresh: true, // `findSession` extends the sessions that have no fixed end
      additionalFields: { method: { type: "string", required: false, input: false } },
    },
    user: {
      validateUserInfo: ({ source }) => {
        if (source.method !== "oauth") return undefined;
        const admission = authAttempt.getStore()?.admission;
        const error = admission ? admission.refusal : "not_admitted";
        return error === undefined ? undefined : { error };
      },
    },
    account: {
      // Linking to a locally unverified account is safe, because `admitIdentity` first removes all unverified access to
      // that account.
      accountLinking: { enabled: true, requireLocalEmailVerified: false },
      encryptOAuthTokens: true,
      additionalFields: { addressVerified: { type: "boolean", required: false, input: false } },
    },
    databaseHooks: {
      user: {
        create: {
          before: async (user) => {
            const admission = authAttempt.getStore()?.admission;
            const role = admission ? admission.role : SAGASCOPE_SIGN_UP_ROLE;
            return { data: { ...user, role: role ?? null } };
          },
        },
      },
      account: {
        create: {
          before: async (account) => ({
            data: { ...account, addressVerified: account.providerId === OIDC_PROVIDER || null },
          }),
        },
      },
      session: {
        create: {
          before: async (session) => {
            const { replaces, admission } = authAttempt.getStore() ?? {};
            // Keep the replaced session's start time, so that changing the password or second factor does not extend
            // the session's maximum lifetime.
            const { createdAt, method } = replaces ?? {
              createdAt: session.createdAt,
              method: admission ? "sso" : "password",
            };
            const lengthMs = fixedLengthMsOf(settings, method);
            const expiresAt = lengthMs
              ? new Date(createdAt.getTime() + lengthMs)
              : session.expiresAt;
            return { data: { ...session, createdAt, expiresAt, method } };
          },
          after: async ({ id, userId }) => {
            const attempt = authAttempt.getStore();
            if (attempt) attempt.opened = { id, userId };
          },
        },
      },
    },
    rateLimit: { enabled: false }, // `serveAuth` rate-limits in the database, across all processes
    advanced: { defaultCookieAttributes: { sameSite: "lax", httpOnly: true } },
    plugins: [
      admin({
        roles: { viewer: userAc, responder: userAc, admin: adminAc },
        defaultRole: "viewer",
        adminRoles: ["admin"],
      }),
      twoFactor({ issuer: "Sagascope" }),
      ...plugins,
    ],
  });
}
