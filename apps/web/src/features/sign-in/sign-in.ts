import { callAuth } from "@/lib/auth-call.ts";
import { fetchWithin } from "@/lib/fetch-within.ts";

const TOO_MANY_REQUESTS = 429;

/** A failed sign-in, with a message suitable for the form. */
export class SignInError extends Error {}

/**
 * Sign in with a password. Returns `needsCode` if a second factor is still required.
 *
 * @throws {AuthCallError} if the credentials are wrong, or after too many attempts
 */
export async function signIn(
  email: string,
  password: string,
): Promise<{ readonly needsCode: boolean }> {
  const answer = await callAuth<{ readonly twoFactorRedirect?: boolean }>("/sign-in/email", {
    email,
    password,
  });
  return { needsCode: answer.twoFactorRedirect === true };
}

/**
 * Complete a sign-in with a TOTP code or a recovery code.
 *
 * @throws {AuthCallError} if the code is wrong, after too many attempts, or if the sign-in has expired
 */
export async function signInWithCode(typed: string): Promise<void> {
  const code = typed.replaceAll(/\s/g, ""); // authenticators show "123 456"
  const isTotp = /^\d{6}$/.test(code);
  await callAuth(isTotp ? "/two-factor/verify-totp" : "/two-factor/verify-backup-code", { code });
}

/**
 * Redirect to the single sign-on provider, which returns to `landing`.
 *
 * @throws {SignInError}
 */
export async function redirectToSso(landing: string, switchAccount: boolean): Promise<void> {
  window.location.assign(await ssoAddress(landing, switchAccount));
}

/**
 * Start a single sign-on.
 *
 * @param switchAccount - whether the provider should prompt a user who is already signed in there
 * @returns the provider's URL
 * @throws {SignInError}
 */
export async function ssoAddress(landing: string, switchAccount = false): Promise<string> {
  const response = await post("/api/auth/sign-in/social", {
    provider: "oidc",
    callbackURL: landing,
    errorCallbackURL: "/sign-in",
    switchAccount,
  }).catch(() => undefined);
  const { url } = response?.ok ? ((await response.json()) as { readonly url?: string }) : {};
  if (url === undefined) throw new SignInError("The single sign-on provider cannot be reached.");
  return url;
}

/**
 * Register an account, if self-registration is enabled, and sign in.
 *
 * @throws {SignInError}
 */
export async function register(person: {
  readonly name: string;
  readonly email: string;
  readonly password: string;
}): Promise<void> {
  const response = await post("/api/auth/sign-up/email", person).catch(() => undefined);
  if (response?.ok) return;
  if (response?.status === TOO_MANY_REQUESTS) {
    throw new SignInError("Too many attempts. Wait a minute, then try again.");
  }
  if (!response || response.status >= 500)
    throw new SignInError("The console did not answer. Try again.");
  throw new SignInError(
    "That did not work: the address may be in use, or registration is disabled.",
  );
}

/**
 * End this browser's session and go to the sign-in page.
 *
 * @throws {AuthCallError} if the session may still be open
 */
export async function signOut(): Promise<void> {
  await callAuth("/sign-out", {});
  window.location.assign("/sign-in");
}

const PLACEHOLDER_ORIGIN = "http://nowhere.invalid";

/**
 * The path to open after signing in: `next` if it is on this origin, otherwise the overview. Prevents open redirects.
 */
export function safeRedirectPath(next: string | null): string {
  if (next === null || !next.startsWith("/") || !URL.canParse(next, PLACEHOLDER_ORIGIN)) return "/";
  // Parse `next` as a browser would: line breaks and tabs are dropped, and a backslash counts as a slash.
  const { origin, pathname, search, hash } = new URL(next, PLACEHOLDER_ORIGIN);
  return origin === PLACEHOLDER_ORIGIN && !pathname.startsWith("//")
    ? pathname + search + hash
    : "/";
}

function post(path: string, body: unknown): Promise<Response> {
  return fetchWithin(path, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify(body),
  });
}
