import type { AttemptLimit } from "../limits/limits.ts";
import type { SignInMethod } from "./audit-sign-in.ts";

/** A better-auth endpoint that the console serves. All other endpoints return 404. */
export interface AuthRoute {
  readonly method: "GET" | "POST";
  /**
   * Who may call the route; an API token counts as anonymous. better-auth enforces this, and a test checks it for every
   * kind of caller.
   */
  readonly who: "anybody" | "signed in" | "half signed in";
  /**
   * The rate limit's bucket name and attempts per minute per IP address. The limits are far above normal use and far
   * below what guessing credentials needs.
   */
  readonly rateLimit?: Omit<AttemptLimit, "who">;
  /** Also rate-limit by the submitted email address, across all IP addresses. */
  readonly perEmail?: true;
  /** The audit action to record when the request succeeds for a signed-in user. */
  readonly audit?: string;
  /** Whether the change ends the user's other sessions, and the sign-ins that wait for a code. */
  readonly endsOthers?: true;
  /** Whether the route ends the caller's session. */
  readonly signsOut?: true;
  /**
   * The account changes only if the user has no second factor yet. The first code completes enrolment; later codes
   * change nothing.
   */
  readonly isFirst?: true;
  /** The sign-in method to audit, if the route signs a user in. */
  readonly signsIn?: SignInMethod;
  /** Whether the route is also served when passwords are turned off. */
  readonly isPasswordless?: true;
  /**
   * The body fields to forward. All others are dropped, because some better-auth options would bypass the console's
   * guarantees.
   */
  readonly takes?: readonly string[];
  /** Body fields that override the request's values. */
  readonly sets?: Readonly<Record<string, boolean>>;
  /** The response fields to return to the page. All others, such as the session token, stay on the server. */
  readonly answers?: readonly string[];
}

const SIGN_INS = { what: "sign-in", perMinute: 20 } as const;
const CODES = { what: "second-factor", perMinute: 10 } as const;
const CHANGES = { what: "account", perMinute: 20 } as const;

/** The better-auth endpoints that the console serves, keyed by path under `/api/auth`. */
export const AUTH_ROUTES: Readonly<Record<string, AuthRoute>> = {
  "/sign-in/email": {
    method: "POST",
    who: "anybody",
    rateLimit: SIGN_INS,
    perEmail: true,
    signsIn: "password",
    takes: ["email", "password"],
    answers: ["twoFactorRedirect"],
  },
  "/sign-in/social": {
    method: "POST",
    who: "anybody",
    rateLimit: SIGN_INS,
    isPasswordless: true,
    takes: ["provider", "callbackURL", "errorCallbackURL", "switchAccount"], // no `idToken`: it would bypass state, nonce and PKCE
    answers: ["url"],
  },
  "/sign-up/email": {
    method: "POST",
    who: "anybody",
    rateLimit: { what: "register", perMinute: 5 },
    signsIn: "registration",
    takes: ["name", "email", "password"],
  },
  "/sign-out": { method: "POST", who: "anybody", isPasswordless: true, signsOut: true },
  "/callback/oidc": {
    method: "GET",
    who: "anybody",
    rateLimit: SIGN_INS,
    signsIn: "single sign-on",
    isPasswordless: true,
  },
  "/change-password": {
    method: "POST",
    who: "signed in",
    rateLimit: CHANGES,
    takes: ["currentPassword", "newPassword"],
    sets: { revokeOtherSessions: true },
    audit: "user.change_password",
    endsOthers: true,
  },
  "/two-factor/enable": {
    method: "POST",
    who: "signed in",
    rateLimit: CHANGES,
    takes: ["password"],
    answers: ["totpURI", "backupCodes"],
  },
  "/two-factor/disable": {
    method: "POST",
    who: "signed in",
    rateLimit: CHANGES,
    takes: ["password"],
    audit: "user.remove_second_factor",
    endsOthers: true,
  },
  "/two-factor/generate-backup-codes": {
    method: "POST",
    who: "signed in",
    rateLimit: CHANGES,
    takes: ["password"],
    audit: "user.renew_recovery_codes",
    answers: ["backupCodes"],
  },
  "/two-factor/verify-totp": {
    method: "POST",
    who: "half signed in",
    rateLimit: CODES,
    takes: ["code"], // no `trustDevice`: a trusted device would keep skipping the second factor even after the factor is replaced
    audit: "user.add_second_factor",
    endsOthers: true,
    isFirst: true,
    signsIn: "authenticator code",
  },
  "/two-factor/verify-backup-code": {
    method: "POST",
    who: "half signed in",
    rateLimit: CODES,
    takes: ["code"],
    signsIn: "recovery code",
  },
};
