import { type IncomingMessage, request as requestHttp } from "node:http";
import { request as requestHttps } from "node:https";
import type { LookupFunction } from "node:net";
import { ReceiverStatusError } from "./errors.ts";
import { addressesOf } from "./guarded-lookup.ts";

const TIMEOUT_MS = 10_000;

/**
 * POST a JSON text. Redirects are not followed, because they would bypass the address check. Errors never include the
 * URL, because it may contain a token.
 *
 * @param codes - the error responses that may be quoted
 * @throws {Error} for a private address, no response within 10 s, or a status other than 2xx
 */
export async function postJson(
  url: URL,
  body: string,
  headers: Readonly<Record<string, string>>,
  allowedHosts: ReadonlySet<string>,
  codes: readonly string[] = [],
): Promise<void> {
  const addresses = await addressesOf(url.hostname, allowedHosts);
  const lookup: LookupFunction = (_host, options, answer) => {
    const [first] = addresses;
    if (options.all) answer(null, [...addresses]);
    else answer(null, first?.address ?? "", first?.family);
  };
  const response = await send(url, body, headers, lookup);
  const status = response.statusCode ?? 0;
  const isAccepted = status >= 200 && status <= 299;
  const start = isAccepted || codes.length === 0 ? "" : await readStart(response);
  response.destroy(); // The rest may be unbounded.
  if (isAccepted) return;
  const code = codes.find((one) => one === start.trim());
  throw new ReceiverStatusError(url.hostname, status, response.headers["retry-after"], code);
}

/** The first chunk of a response; empty if it does not arrive in time. */
function readStart(response: IncomingMessage): Promise<string> {
  return new Promise((resolve) => {
    response.once("data", (chunk) => resolve(String(chunk)));
    response.on("error", () => resolve("")).once("close", () => resolve(""));
  });
}

function send(
  url: URL,
  body: string,
  headers: Readonly<Record<string, string>>,
  lookup: LookupFunction,
): Promise<IncomingMessage> {
  const request = url.protocol === "http:" ? requestHttp : requestHttps;
  const length = String(Buffer.byteLength(body));
  return new Promise((resolve, reject) => {
    const sent = request(
      url,
      {
        method: "POST",
        lookup,
        signal: AbortSignal.timeout(TIMEOUT_MS),
        headers: { ...headers, "content-type": "application/json", "content-length": length },
      },
      resolve,
    );
    sent.on("error", (error) => {
      const code = "code" in error ? String(error.code) : error.name;
      reject(new Error(`'${url.hostname}' could not be reached: ${code}`));
    });
    sent.end(body);
  });
}
