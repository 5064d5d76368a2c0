import { type Finding, ok, problem, warning } from "./finding.ts";

const ANSWER_MS = 5_000;
const BODY_CHARS_MAX = 1_000_000;

/** The origin of a URL, which is safe to display. The full URL may contain a password or a token. */
export function shownAddress(address: string): string {
  return URL.canParse(address) ? new URL(address).origin : "the configured address";
}

/**
 * Fetch a URL that may contain credentials. `fetch` rejects such URLs, so the credentials move to an Authorization
 * header.
 *
 * @throws on timeout
 */
export function fetchWithUrlCredentials(address: URL, init: RequestInit = {}): Promise<Response> {
  const bare = new URL(address);
  const { username, password } = bare;
  bare.username = "";
  bare.password = "";
  const headers = new Headers(init.headers);
  if (username || password) {
    const pair = `${decodeURIComponent(username)}:${decodeURIComponent(password)}`;
    headers.set("authorization", `Basic ${Buffer.from(pair).toString("base64")}`);
  }
  return fetch(bare, { ...init, headers, signal: AbortSignal.timeout(ANSWER_MS) });
}

/**
 * Check that the OIDC provider serves a discovery document whose issuer matches the configured one (OpenID Connect
 * Discovery 1.0, 4.3).
 */
export async function checkIssuer(issuer: string): Promise<Finding> {
  const what = "OIDC issuer";
  const shown = shownAddress(issuer);
  const fix =
    "check that the provider is running and SAGASCOPE_OIDC_ISSUER matches its issuer URL exactly";
  try {
    const at = new URL(`${issuer.replace(/\/$/, "")}/.well-known/openid-configuration`);
    const answer = await fetchWithUrlCredentials(at);
    if (!answer.ok) return problem(what, `${shown} answers ${answer.status}`, fix);
    const text = (await answer.text()).slice(0, BODY_CHARS_MAX);
    const { issuer: reportedIssuer } = JSON.parse(text) as { readonly issuer?: unknown };
    const isSame =
      typeof reportedIssuer === "string" &&
      reportedIssuer.replace(/\/$/, "") === issuer.replace(/\/$/, "");
    return isSame
      ? ok(what, `${shown} answers`)
      : problem(what, `${shown} reports a different issuer`, fix);
  } catch {
    return problem(
      what,
      `${shown} does not respond as an OIDC issuer: single sign-on will fail`,
      fix,
    );
  }
}

/** Check that the trace collector is listening. Any response counts, because the request carries no traces. */
export async function checkCollector(endpoint: string): Promise<Finding> {
  const what = "trace collector";
  const shown = shownAddress(endpoint);
  try {
    await fetchWithUrlCredentials(new URL(endpoint));
    return ok(what, `${shown} answers`);
  } catch {
    const fix = "check that the collector is running and OTEL_EXPORTER_OTLP_ENDPOINT is correct";
    return warning(
      what,
      `${shown} does not answer: traces are lost; processing is not affected`,
      fix,
    );
  }
}
