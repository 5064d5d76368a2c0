/** Ample for a request that does little work, even if the console must first wait for an OIDC issuer. */
const TIMEOUT_MS = 60_000;

/** `fetch` with a time limit, which also covers reading the body. A browser's own limit is minutes, or none. */
export function fetchWithin(
  url: RequestInfo | URL,
  init: RequestInit = {},
  timeoutMs: number = TIMEOUT_MS,
): Promise<Response> {
  const limit = AbortSignal.timeout(timeoutMs);
  return fetch(url, {
    ...init,
    signal: init.signal ? AbortSignal.any([init.signal, limit]) : limit,
  });
}
