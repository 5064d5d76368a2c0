import { fetchWithin } from "./fetch-within.ts";
import { UNREADABLE_FACTOR } from "./unreadable-factor.ts";

const TOO_MANY_REQUESTS = 429;

/** Messages for known error codes. Other codes show the server's message. */
const ERROR_MESSAGES: Readonly<Record<string, string>> = {
  INVALID_EMAIL_OR_PASSWORD: "E-mail or password is incorrect.",
  INVALID_EMAIL: "E-mail or password is incorrect.",
  BANNED_USER: "This account is disabled.",
  [UNREADABLE_FACTOR.code]: UNREADABLE_FACTOR.message,
  INVALID_PASSWORD: "The password is incorrect.",
  PASSWORD_TOO_SHORT: "The password is too short.",
  PASSWORD_TOO_LONG: "The password is too long.",
  INVALID_CODE: "The code is incorrect.",
  INVALID_BACKUP_CODE: "The code is incorrect.",
  INVALID_TWO_FACTOR_COOKIE: "This sign-in has expired. Go back and enter the password again.",
  TOO_MANY_ATTEMPTS_REQUEST_NEW_CODE: "Too many wrong codes. Go back and enter the password again.",
  ACCOUNT_TEMPORARILY_LOCKED: "Too many wrong codes. Wait 15 minutes.",
  USER_ALREADY_EXISTS: "A user with this address already exists.",
  USER_ALREADY_EXISTS_USE_ANOTHER_EMAIL: "A user with this address already exists.",
};

/** A failed auth request, with a message suitable for a form. */
export class AuthCallError extends Error {}

/**
 * POST to an auth endpoint with this browser's session.
 *
 * @throws {AuthCallError}
 */
export async function callAuth<Answer>(path: string, body: unknown): Promise<Answer> {
  const response = await fetchWithin(`/api/auth${path}`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify(body),
  }).catch(() => undefined);
  if (!response || response.status >= 500) {
    throw new AuthCallError("The console did not answer. Try again.");
  }
  const answer: unknown = await response.json().catch(() => ({}));
  if (response.ok) return answer as Answer;
  throw new AuthCallError(errorMessage(response.status, answer));
}

function errorMessage(status: number, answer: unknown): string {
  const { code = "", message } = answer as { readonly code?: string; readonly message?: string };
  const rateLimited =
    status === TOO_MANY_REQUESTS ? "Too many attempts. Wait a minute, then try again." : undefined;
  return ERROR_MESSAGES[code] ?? rateLimited ?? message ?? "That did not work.";
}
