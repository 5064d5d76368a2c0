import type { RequestHeaders } from "./api-exchange.ts";

const BEARER = /^Bearer +(\S{1,500})$/i;

/** The bearer token in the `Authorization` header (RFC 6750). */
export function bearerOf(headers: RequestHeaders): string | undefined {
  return BEARER.exec(headers.get("authorization") ?? "")?.[1];
}
