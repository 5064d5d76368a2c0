import { AccessRefusedError } from "../access/errors.ts";
import { env } from "../env.ts";

/** Why a request that involves a password is refused under `SAGASCOPE_OIDC_ONLY`. */
export const PASSWORDS_OFF = "passwords are turned off; use single sign-on";

/** @throws {AccessRefusedError} if the console accepts only single sign-on */
export function requirePasswords(): void {
  if (env().SAGASCOPE_OIDC_ONLY) throw new AccessRefusedError(PASSWORDS_OFF);
}
