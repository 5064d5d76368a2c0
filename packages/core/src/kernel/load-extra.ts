import { MissingExtraError } from "./errors.ts";
import { isError } from "./realm.ts";

const NOT_FOUND: ReadonlySet<unknown> = new Set(["ERR_MODULE_NOT_FOUND", "MODULE_NOT_FOUND"]);

/**
 * Load an optional dependency.
 *
 * @param load the dynamic import; called once
 * @throws {MissingExtraError} if the package is not installed; any other import error is rethrown
 */
export async function loadExtra<T>(packageName: string, load: () => Promise<T>): Promise<T> {
  try {
    return await load();
  } catch (error) {
    if (isMissing(error, packageName)) throw new MissingExtraError(packageName, { cause: error });
    throw error;
  }
}

/**
 * Whether an import error means that the package itself is not installed. A missing dependency of the package does not
 * count, because that is a broken installation.
 */
function isMissing(error: unknown, packageName: string): boolean {
  if (!isError(error) || !("code" in error)) return false;
  return NOT_FOUND.has(error.code) && error.message.includes(`'${packageName}'`);
}
