import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import Provider from "oidc-provider";

/** The user that the test issuer signs in, with their claims. */
export interface TestOidcUser {
  readonly sub: string;
  readonly email: string;
  readonly email_verified?: boolean | string;
  readonly groups?: readonly string[];
  /** Claims that must be fetched from another source. */
  readonly _claim_names?: Readonly<Record<string, string>>;
  readonly _claim_sources?: Readonly<Record<string, object>>;
  /** Claims that only the UserInfo endpoint returns. */
  readonly userInfo?: Readonly<Record<string, unknown>>;
}

/** The console's OIDC client credentials. */
export const TEST_OIDC_CLIENT = {
  id: "console",
  secret: "a client secret of a test, long enough",
} as const;

export interface TestOidcIssuer {
  readonly address: string;
  /** Answer requests for this path with the start of a body and then nothing, until it is called without one. */
  stall(path?: string): void;
  stop(): void;
}

/** Start a real OpenID Connect provider that signs in the current `person()` without prompting. */
export async function startTestOidcIssuer(
  consoleAddress: string,
  person: () => TestOidcUser,
): Promise<TestOidcIssuer> {
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, "localhost", resolve));
  const address = `http://localhost:${(server.address() as AddressInfo).port}`;
  const serve = listenerOf(makeProvider(address, consoleAddress, person), person);
  let stalled: string | undefined;
  server.on("request", (request, response) => {
    if (request.url !== stalled) serve(request, response);
    else response.writeHead(200, { "content-type": "application/json" }).write("{");
  });
  return {
    address,
    stall(path) {
      stalled = path;
    },
    stop() {
      server.close();
      server.closeAllConnections();
    },
  };
}

function makeProvider(
  address: string,
  consoleAddress: string,
  person: () => TestOidcUser,
): Provider {
  return new Provider(address, {
    clients: [
      {
        client_id: TEST_OIDC_CLIENT.id,
        client_secret: TEST_OIDC_CLIENT.secret,
        redirect_uris: [`${consoleAddress}/api/auth/callback/oidc`],
      },
    ],
    claims: {
      openid: ["sub"],
      email: ["email", "email_verified"],
      profile: ["name"],
      groups: ["groups"],
    },
    conformIdTokenClaims: false,
    pkce: { required: () => true },
    features: { devInteractions: { enabled: false } },
    findAccount: (_ctx, sub) => ({
      accountId: sub,
      claims: async (use) => ({
        ...person(),
        ...(use === "userinfo" && person().userInfo),
        name: "Olive Idea",
      }),
    }),
    interactions: { url: (_ctx, { uid }) => `/interaction/${uid}` },
  });
}

function listenerOf(provider: Provider, person: () => TestOidcUser): RequestListener {
  const handle = provider.callback();
  return async (request, response) => {
    if (!request.url?.startsWith("/interaction/")) return handle(request, response);
    const details = await provider.interactionDetails(request, response);
    const { prompt, params, session } = details;
    if (prompt.name === "login") {
      const result = { login: { accountId: person().sub } };
      return provider.interactionFinished(request, response, result);
    }
    const grant = new provider.Grant({
      accountId: session?.accountId as string,
      clientId: params.client_id as string,
    });
    grant.addOIDCScope(params.scope as string);
    const result = { consent: { grantId: await grant.save() } };
    return provider.interactionFinished(request, response, result, {
      mergeWithLastSubmission: true,
    });
  };
}
