import type { DatabasePassword } from "../../../ports/database-password.ts";

type PasswordFunction = Exclude<DatabasePassword, string>;

/** An outage. The function's own error could be mistaken for one that a statement's data caused, such as `fetch`'s `TypeError`. */
export class PasswordFunctionError extends Error {}

/** @throws {PasswordFunctionError} unless the function returns a password */
export async function getPassword(
  password: PasswordFunction,
  login: Parameters<PasswordFunction>[0],
): Promise<string> {
  let result: unknown;
  try {
    result = await password(login);
  } catch (cause) {
    throw new PasswordFunctionError(`the password function failed: ${String(cause)}`, { cause });
  }
  if (typeof result === "string" && result !== "") return result;
  throw new PasswordFunctionError("the password function must return a string that is not empty");
}
