import { isHttpUrl } from "../env.ts";
import type { Invocation } from "./command.ts";
import { UsageError } from "./errors.ts";

/**
 * The origin at which browsers reach the console, if one is configured.
 *
 * @throws {UsageError} if it is not an HTTP URL
 */
export function readPublicUrl({
  variables,
  output,
}: Pick<Invocation, "variables" | "output">): string | undefined {
  const text = variables.SAGASCOPE_PUBLIC_URL;
  if (!text) return undefined;
  if (!isHttpUrl(text)) {
    throw new UsageError("SAGASCOPE_PUBLIC_URL must begin with http:// or https://");
  }
  const { origin, pathname } = new URL(text);
  if (pathname !== "/") {
    output.note(
      `sagascope: warning: ignoring the path '${pathname}' of SAGASCOPE_PUBLIC_URL: the console is served at ${origin}/. ` +
        `Give it its own host name or port, and redirect '${pathname}' there`,
    );
  }
  return origin;
}
