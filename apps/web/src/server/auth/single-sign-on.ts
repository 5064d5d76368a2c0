import { authorizationCodeRequest, getOAuth2Tokens } from "better-auth/oauth2";
import { genericOAuth } from "better-auth/plugins/generic-oauth";
import { database } from "../database/database.ts";
import type { Env } from "../env.ts";
import { OIDC_PROVIDER } from "../people/unverified-access.ts";
import { admitIdentity } from "./admit-identity.ts";
import { authAttempt } from "./auth-attempt.ts";
import { authLog } from "./auth-log.ts";
import { type Claims, claimNamesOf, fetchClaims, groupsOf } from "./oidc-claims.ts";
import { askIssuer, type Issuer } from "./oidc-issuer.ts";

type Provider = Parameters<typeof genericOAuth>[0]["config"][number];

/** better-auth's plugin for an issuer. Its own token and UserInfo requests have no timeout, so both are replaced. */
export function singleSignOn(
  settings: Env,
  issuer: Issuer,
  clientId: string,
): ReturnType<typeof genericOAuth> {
  const client = { clientId, clientSecret: settings.SAGASCOPE_OIDC_CLIENT_SECRET };
  const groupsClaim = settings.SAGASCOPE_OIDC_GROUP_ROLES && settings.SAGASCOPE_OIDC_GROUPS_CLAIM;
  const addressClaim = groupsClaim !== undefined || settings.SAGASCOPE_OIDC_TRUST_EMAIL;
  const provider: Provider = {
    providerId: OIDC_PROVIDER,
    name: settings.SAGASCOPE_OIDC_NAME,
    discoveryUrl: issuer.discoveryUrl,
    requireIdTokenVerification: true,
    ...client,
    scopes: [...new Set(["openid", "email", "profile", ...settings.SAGASCOPE_OIDC_SCOPES])],
    pkce: true,
    getToken: async (grant) => {
      const { tokenEndpoint } = issuer;
      const request = await authorizationCodeRequest({ ...grant, options: client, tokenEndpoint });
      // A redirect would pass the client's secret on to another address.
      const init = { ...request, method: "POST", redirect: "manual" } as const;
      return getOAuth2Tokens(await askIssuer(tokenEndpoint, init));
    },
    getUserInfo: async (tokens) => {
      try {
        const needs = { groupsClaim, addressClaim };
        const claims = await fetchClaims(issuer.userInfoEndpoint, tokens, needs);
        return { ...claims, id: String(claims.sub), emailVerified: false };
      } catch (error) {
        authLog.warn("cannot read the issuer's UserInfo endpoint", { error: String(error) });
        return null;
      }
    },
    // Runs before better-auth opens its transaction. `validateUserInfo` in auth.ts enforces the decision.
    mapProfileToUser: async ({ id: _id, emailVerified: _emailVerified, ...claims }) => {
      const admission = await admitIdentity(database().prisma, settings, claims);
      if (admission.refusal === "no_group") logMissingGroup(claims, settings);
      const attempt = authAttempt.getStore();
      if (attempt) attempt.admission = admission;
      return { emailVerified: admission.isVerified };
    },
  };
  return genericOAuth({ config: [provider] });
}

/** Logs only names and a count, because the values of claims are personal data. */
function logMissingGroup(claims: Claims, settings: Env): void {
  const groupsClaim = settings.SAGASCOPE_OIDC_GROUPS_CLAIM;
  const groups = groupsOf(claims, groupsClaim);
  const cause =
    groups === undefined
      ? "the issuer did not send the claim in SAGASCOPE_OIDC_GROUPS_CLAIM"
      : "none of the user's groups is in SAGASCOPE_OIDC_GROUP_ROLES";
  authLog.warn(`single sign-on refused: ${cause}`, {
    groupsClaim,
    groups: groups?.length ?? 0,
    claims: claimNamesOf(claims),
  });
}
