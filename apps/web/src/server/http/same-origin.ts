/** The console's own origins: the configured address, if any, and the request's host over http or https. */
export function ownOrigins(headers: Headers, configured: string | undefined): string[] {
  const host = headers.get("host");
  const own = host === null ? [] : [`http://${host}`, `https://${host}`];
  return configured === undefined ? own : [new URL(configured).origin, ...own];
}

/**
 * CSRF check for mutating requests. Browsers send `Origin` with every POST, so a request without it is not a cross-site
 * form. `Sec-Fetch-Site` is also checked when present.
 */
export function isSameOrigin(headers: Headers, configured: string | undefined): boolean {
  const site = headers.get("sec-fetch-site");
  if (site !== null && site !== "same-origin" && site !== "none") return false;
  const origin = headers.get("origin");
  return origin === null || ownOrigins(headers, configured).includes(origin);
}
