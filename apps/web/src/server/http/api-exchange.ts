import type { IncomingMessage } from "node:http";

/** Request headers by lower-case name. */
export interface RequestHeaders extends Iterable<readonly [string, string]> {
  get(name: string): string | null | undefined;
}

/**
 * The parts of a request that an API handler reads. A web `Request` satisfies this type; `serveDirectly` builds a
 * cheaper implementation.
 */
export interface ApiRequest {
  /** An absolute URL, or only the path and query. */
  readonly url: string;
  readonly headers: RequestHeaders;
  readonly body: ReadableStream<Uint8Array> | IncomingMessage | null;
  readonly signal: AbortSignal;
}

export interface JsonAnswer {
  readonly status: number;
  readonly body: object;
  readonly headers?: Readonly<Record<string, string>>;
}

export function queryOf({ url }: ApiRequest): URLSearchParams {
  return url.includes("?") ? new URL(url, "http://localhost").searchParams : new URLSearchParams();
}

export function responseOf({ status, body, headers }: JsonAnswer): Response {
  return Response.json(body, { status, headers });
}
