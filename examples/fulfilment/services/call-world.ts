import { NonRetryableError } from "sagascope";

const WORLD_URL = process.env.WORLD_URL ?? "http://127.0.0.1:4290";

/** The fields of a service call that are needed to call an external service. */
export interface OutsideCall {
  readonly subject: string;
  readonly idempotencyKey: string;
  readonly signal: AbortSignal;
}

/** An external service's response: a success or a definite refusal. */
export interface Reply {
  readonly status: number;
  readonly body: Readonly<Record<string, unknown>>;
}

/** The external service is down or timed out. A retry may succeed. */
export class ServiceUnavailableError extends Error {
  override readonly name = "ServiceUnavailableError";
}

/** The external service refused the request. A retry will not help. */
export class ServiceRefusedError extends NonRetryableError {
  override readonly name = "ServiceRefusedError";
}

/**
 * POST to one of the simulated external services. The service does the work of an idempotency key once, and then
 * repeats its response.
 *
 * @throws {ServiceUnavailableError} if the service is unreachable or responds with 5xx
 */
export async function callWorld(path: string, call: OutsideCall, request: object): Promise<Reply> {
  const service = path.split("/")[0] ?? path;
  const response = await fetch(`${WORLD_URL}/${path}`, {
    method: "POST",
    headers: { "content-type": "application/json", "idempotency-key": call.idempotencyKey },
    body: JSON.stringify({ order: call.subject, ...request }),
    signal: call.signal,
  }).catch((error: unknown) => {
    if (call.signal.aborted) throw error;
    throw new ServiceUnavailableError(`${service} cannot be reached`, { cause: error });
  });
  const body: unknown = await response.json();
  if (response.status >= 500) {
    // The response's status and headers tell Sagascope whether the request may have taken effect.
    throw Object.assign(new ServiceUnavailableError(`${service} answered ${response.status}`), {
      response,
    });
  }
  return { status: response.status, body: { ...(body as object) } };
}

/**
 * The body of a successful reply.
 *
 * @throws {ServiceRefusedError} with the service's reason, if it refused the request
 */
export function acceptedBody(reply: Reply): Reply["body"] {
  if (reply.status < 400) return reply.body;
  throw new ServiceRefusedError(reasonOf(reply));
}

/** The service's reason for refusing a request. */
export function reasonOf({ status, body }: Reply): string {
  return typeof body.reason === "string" ? body.reason : `answered ${status}`;
}

/** A string field of a response body; empty if it is missing. */
export function textIn(body: Reply["body"], field: string): string {
  const value = body[field];
  return typeof value === "string" ? value : "";
}
