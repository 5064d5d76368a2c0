import { z } from "zod";

/** The time limit of one request to the issuer, including its response's body. */
export const ISSUER_REQUEST_MS = 10_000;

const GOOGLE = "https://accounts.google.com";

const answerSchema = z.record(z.string(), z.unknown());
const discoverySchema = z.object({
  issuer: z.string(),
  token_endpoint: z.string(),
  userinfo_endpoint: z.string().optional().catch(undefined),
  prompt_values_supported: z.array(z.string()).catch([]),
});

/** What the console needs from an issuer's discovery document. */
export interface Issuer {
  readonly discoveryUrl: string;
  readonly tokenEndpoint: string;
  readonly userInfoEndpoint: string | undefined;
  /** The `prompt` that lets a user who is signed in at the issuer choose another account. */
  readonly switchPrompt: "login" | "select_account";
}

/**
 * Read an issuer's discovery document.
 *
 * @throws if the issuer does not answer in time, or not with such a document
 */
export async function discoverIssuer(address: string): Promise<Issuer> {
  const discoveryUrl = `${address.replace(/\/$/, "")}/.well-known/openid-configuration`;
  const found = discoverySchema.parse(await askIssuer(discoveryUrl));
  // Keycloak ignores `select_account` and other issuers reject it, so it is sent only to those that offer it. Google
  // documents it instead of `login`.
  const canSelect =
    found.prompt_values_supported.includes("select_account") || found.issuer === GOOGLE;
  return {
    discoveryUrl,
    tokenEndpoint: found.token_endpoint,
    userInfoEndpoint: found.userinfo_endpoint,
    switchPrompt: canSelect ? "select_account" : "login",
  };
}

/**
 * Request a JSON object from the issuer.
 *
 * @throws with the status and OAuth error code of a refusal, or if the response is not complete in time
 */
export async function askIssuer(
  url: string,
  init: RequestInit = {},
): Promise<Record<string, unknown>> {
  const response = await fetch(url, { ...init, signal: AbortSignal.timeout(ISSUER_REQUEST_MS) });
  if (response.ok) return answerSchema.parse(await response.json());
  const error = answerSchema.safeParse(await response.json().catch(() => undefined)).data?.error;
  const code = typeof error === "string" ? ` (${error.slice(0, 100)})` : "";
  throw new Error(`${url} responded with ${response.status}${code}`);
}
