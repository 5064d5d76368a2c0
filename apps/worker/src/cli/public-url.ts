import { isHttpUrl } from "../env.ts";
import type { Invocation } from "./command.ts";
import { UsageError } from "./errors.ts";

/**
 * The origin at which browsers reach the console, if one is configured.
 *
 * @throws {UsageError} if the console cannot be served at that URL
 */
export function readPublicUrl(variables: Invocation["variables"]): string | undefined {
  const text = variables.SAGASCOPE_PUBLIC_URL;
  if (!text) return undefined;
  if (!isHttpUrl(text)) {
    throw new UsageError("SAGASCOPE_PUBLIC_URL must begin with http:// or https://");
  }
  const { origin, pathname } = new URL(text);
  if (pathname === "/") return origin;
  throw new UsageError(
    `SAGASCOPE_PUBLIC_URL must not have a path, got '${pathname}': the console is prebuilt to be served at '/'. ` +
      `Give it its own host name or port, such as https://sagas.example.com, and redirect '${pathname}' there`,
  );
}
