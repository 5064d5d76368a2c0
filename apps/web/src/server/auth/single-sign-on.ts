import { genericOAuth } from "better-auth/plugins/generic-oauth";
import { database } from "../database/database.ts";
import type { Env } from "../env.ts";
import { OIDC_PROVIDER } from "../people/unverified-access.ts";
import { admitIdentity } from "./admit-identity.ts";
import { authAttempt } from "./auth-attempt.ts";
import { authLog } from "./auth-log.ts";
import { fetchClaims } from "./oidc-claims.ts";

type Provider = Parameters<typeof genericOAuth>[0]["config"][number];

/** better-auth's plugin for the configured issuer, if there is one. */
export function singleSignOn(settings: Env): ReturnType<typeof genericOAuth>[] {
  const { SAGASCOPE_OIDC_ISSUER: issuer, SAGASCOPE_OIDC_CLIENT_ID: clientId } = settings;
  if (issuer === undefined || clientId === undefined) return [];
  const discoveryUrl = `${issuer.replace(/\/$/, "")}/.well-known/openid-configuration`;
  const groupsClaim = settings.SAGASCOPE_OIDC_GROUP_ROLES && settings.SAGASCOPE_OIDC_GROUPS_CLAIM;
  const provider: Provider = {
    providerId: OIDC_PROVIDER,
    name: settings.SAGASCOPE_OIDC_NAME,
    discoveryUrl,
    requireIdTokenVerification: true,
    clientId,
    clientSecret: settings.SAGASCOPE_OIDC_CLIENT_SECRET,
    scopes: [...new Set(["openid", "email", "profile", ...settings.SAGASCOPE_OIDC_SCOPES])],
    pkce: true,
    // Runs before better-auth opens its transaction. `validateUserInfo` in auth.ts enforces the decision.
    mapProfileToUser: async (claims) => {
      const admission = await admitIdentity(database().prisma, settings, claims);
      const attempt = authAttempt.getStore();
      if (attempt) attempt.admission = admission;
      return { emailVerified: admission.isVerified };
    },
  };
  if (groupsClaim !== undefined || settings.SAGASCOPE_OIDC_TRUST_EMAIL) {
    provider.getUserInfo = async (tokens) => {
      try {
        const claims = await fetchClaims(discoveryUrl, tokens, groupsClaim);
        return { ...claims, id: String(claims.sub), emailVerified: false };
      } catch (error) {
        authLog.warn("cannot read the issuer's UserInfo endpoint", { error: String(error) });
        return null;
      }
    };
  }
  return [genericOAuth({ config: [provider] })];
}
