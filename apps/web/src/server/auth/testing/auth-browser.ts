import type { findActor } from "../find-actor.ts";
import type { serveAuth } from "../serve-auth.ts";

export const HOST = "localhost:3999";

/** The console's handlers. The test imports them after setting the environment. */
export interface ServedConsole {
  readonly serveAuth: typeof serveAuth;
  readonly findActor: typeof findActor;
}

/** A minimal cookie jar. */
class Jar {
  readonly #cookies = new Map<string, string>();
  get header(): string {
    return [...this.#cookies].map(([name, value]) => `${name}=${value}`).join("; ");
  }
  keep(response: Response): Response {
    for (const line of response.headers.getSetCookie()) {
      const [pair = ""] = line.split(";");
      const [name = "", ...value] = pair.split("=");
      if (/max-age=0/i.test(line) || value.join("=") === "") this.#cookies.delete(name);
      else this.#cookies.set(name, value.join("="));
    }
    return response;
  }
}

let addresses = 0;
/** Each browser gets its own IP address, since attempts are rate-limited by address. */
const newAddress = () => `10.0.${Math.floor(++addresses / 250)}.${(addresses % 250) + 1}`;

export type AuthBrowser = ReturnType<typeof openBrowser>;

/** A simulated browser with its own cookies. */
export function openBrowser({ serveAuth, findActor }: ServedConsole, address = newAddress()) {
  const jar = new Jar();
  const headers = (): Record<string, string> => ({
    host: HOST,
    origin: `http://${HOST}`,
    "x-forwarded-for": address,
    ...(jar.header ? { cookie: jar.header } : {}),
  });
  return {
    jar,
    /** Its cookies at the OIDC issuer. */
    issuerJar: new Jar(),
    headers,
    async post(path: string, body: unknown, more: Record<string, string> = {}) {
      return jar.keep(
        await serveAuth(
          new Request(`http://${HOST}/api/auth${path}`, {
            method: "POST",
            headers: { ...headers(), "content-type": "application/json", ...more },
            body: JSON.stringify(body),
          }),
        ),
      );
    },
    async get(path: string) {
      return jar.keep(
        await serveAuth(new Request(`http://${HOST}${path}`, { headers: headers() })),
      );
    },
    actor: () => findActor(new Headers(headers())),
  };
}

/** Follow the single sign-on redirects to the issuer and back. @returns the console's final response */
export async function throughIssuer(tab: AuthBrowser): Promise<Response> {
  const begun = await tab.post("/sign-in/social", { provider: "oidc", callbackURL: "/instances" });
  const { url } = (await begun.json()) as { url: string };
  const theirs = tab.issuerJar;
  let at = url;
  for (let hop = 0; hop < 10 && !at.includes("/api/auth/callback/"); hop += 1) {
    const answer = theirs.keep(
      await fetch(at, { redirect: "manual", headers: { cookie: theirs.header } }),
    );
    const location = answer.headers.get("location");
    if (location === null)
      throw new Error(`stuck at ${at}: ${answer.status} ${await answer.text()}`);
    at = new URL(location, at).href;
  }
  const { pathname, search } = new URL(at);
  return tab.get(pathname + search);
}
