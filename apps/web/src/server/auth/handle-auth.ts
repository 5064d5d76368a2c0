import { withinTime } from "@sagascope/core/internal";
import { z } from "zod";
import { env } from "../env.ts";
import { type Auth, auth, makeAuth } from "./auth.ts";
import { authLog } from "./auth-log.ts";
import { discoverIssuer, ISSUER_REQUEST_MS, type Issuer } from "./oidc-issuer.ts";
import { singleSignOn } from "./single-sign-on.ts";

const START_PATH = "/api/auth/sign-in/social";
const CALLBACK_PATH = "/api/auth/callback/oidc";

const startSchema = z.looseObject({ switchAccount: z.unknown().optional() }).catch({});

interface SingleSignOn {
  readonly issuer: Issuer;
  readonly instance: Auth;
}

let connecting: Promise<SingleSignOn | undefined> | undefined;

/**
 * Pass a request to better-auth. Single sign-on has an instance of its own, because an instance with that plugin
 * answers nothing, not even a password sign-in or a session check, until the issuer has answered.
 */
export async function handleAuth(request: Request): Promise<Response> {
  const { pathname } = new URL(request.url);
  const { SAGASCOPE_OIDC_ISSUER: address, SAGASCOPE_OIDC_CLIENT_ID: clientId } = env();
  const isStart = pathname === START_PATH;
  if (address === undefined || clientId === undefined || !(isStart || pathname === CALLBACK_PATH))
    return auth().handler(request);

  connecting ??= connect(address, clientId).catch((error) => {
    connecting = undefined; // the next single sign-on tries again
    authLog.warn("cannot read the issuer's discovery document", { error: String(error) });
    return undefined;
  });
  const sso = await connecting;
  if (sso) return sso.instance.handler(isStart ? await withPrompt(request, sso.issuer) : request);
  return isStart
    ? Response.json({ message: "the single sign-on provider cannot be reached" }, { status: 503 })
    : new Response(null, { status: 302, headers: { location: "/sign-in?error=no_issuer" } });
}

async function connect(address: string, clientId: string): Promise<SingleSignOn> {
  const issuer = await discoverIssuer(address);
  const instance = makeAuth(env(), [singleSignOn(env(), issuer, clientId)]);
  // The plugin reads the discovery document again, without a timeout.
  await withinTime({ timeoutMs: ISSUER_REQUEST_MS }, () => instance.$context);
  return { issuer, instance };
}

/** Turn `switchAccount` into a `prompt`. Without one, the issuer signs the same account in again without asking. */
async function withPrompt(request: Request, { switchPrompt: prompt }: Issuer): Promise<Request> {
  const { switchAccount, ...fields } = startSchema.parse(await request.json().catch(() => ({})));
  const body = { ...fields, ...(switchAccount === true && { additionalParams: { prompt } }) };
  const { url, method, headers } = request;
  return new Request(url, { method, headers, body: JSON.stringify(body) });
}
