/** The reasons for refusing a user whom the OIDC provider authenticated, keyed by the code in `/sign-in?error=`. */
export const SSO_REFUSALS = {
  email_not_verified: "the provider has not verified the email address",
  signup_disabled: "the user has not been invited",
  no_group: "the user is in no group that has a role in this console",
  groups_unknown:
    "the provider left the user's groups out of the token, usually because there are too many",
  unknown_role: "the user's role does not exist in this console",
  account_disabled: "the account is disabled",
} as const;

export type SsoRefusal = keyof typeof SSO_REFUSALS;

/** Why a single sign-on failed. Anyone can put a code in the URL, so an unknown code is not echoed. */
export function ssoFailureOf(code: string | null | undefined): string {
  const known = Object.entries(SSO_REFUSALS).find(([each]) => each === code);
  return known?.[1] ?? "the exchange with the provider did not complete";
}

/** The codes with which the provider or better-auth refuses an account. */
const OTHER_REFUSALS = ["access_denied", "account_not_linked", "email_not_found"];

/** Whether a single sign-on failed because of the account, so that another account might succeed. */
export function isAccountRefusal(code: string | null): boolean {
  return code !== null && (Object.hasOwn(SSO_REFUSALS, code) || OTHER_REFUSALS.includes(code));
}
