import type { IncomingMessage, ServerResponse } from "node:http";
import type { ApiRequest, JsonAnswer } from "../http/api-exchange.ts";
import { logError } from "../http/log.ts";
import SECURITY_HEADERS from "../http/security-headers.json" with { type: "json" };
import { findDirectHandler } from "./direct-routes.ts";

const HEADERS = { ...SECURITY_HEADERS, "content-type": "application/json" };

/**
 * Serve the event endpoint and the client API without the Next.js router, which costs several times as much CPU as
 * storing an event.
 *
 * @returns false, leaving the request untouched, if Next.js should handle it
 */
export function serveDirectly(request: IncomingMessage, response: ServerResponse): boolean {
  const handler = findDirectHandler(request.method ?? "", request.url ?? "");
  if (handler === undefined) return false;
  handler(new NodeRequest(request, response))
    .then((answer) => write(response, answer))
    .catch((error: unknown) => {
      logError("a response could not be written", { cause: String(error) });
      response.destroy();
    });
  return true;
}

class NodeRequest implements ApiRequest {
  readonly url: string;
  readonly headers = new Map<string, string>();
  readonly body: IncomingMessage;
  readonly #response: ServerResponse;
  #signal: AbortSignal | undefined;

  constructor(request: IncomingMessage, response: ServerResponse) {
    this.url = request.url ?? "";
    this.body = request;
    this.#response = response;
    for (const name in request.headers) this.headers.set(name, String(request.headers[name]));
  }

  /**
   * Aborts when the client disconnects. Created on demand, because it is expensive and only requests that wait for a
   * result need it.
   */
  get signal(): AbortSignal {
    this.#signal ??= disconnectSignal(this.#response);
    return this.#signal;
  }
}

function disconnectSignal(response: ServerResponse): AbortSignal {
  if (response.closed) return AbortSignal.abort();
  const controller = new AbortController();
  response.once("close", () => {
    if (!response.writableEnded) controller.abort();
  });
  return controller.signal;
}

function write(response: ServerResponse, { status, body, headers }: JsonAnswer): void {
  const text = JSON.stringify(body);
  // Close the connection after a timeout. Otherwise Node would keep reading the rest of the body, which a slow sender
  // could prolong.
  if (status === 408) response.setHeader("connection", "close");
  response.writeHead(status, { ...HEADERS, ...headers, "content-length": Buffer.byteLength(text) });
  response.end(text);
}
