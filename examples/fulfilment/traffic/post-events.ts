import type { CloudEvent } from "./order-events.ts";

/** The console's HTTP event endpoint. */
export interface ShopEventEndpoint {
  readonly url: string;
  readonly token: string;
}

/** The outcome of a request: stored, retryable, or permanently rejected. */
export type PostOutcome =
  | { readonly outcome: "accepted" }
  | { readonly outcome: "unavailable"; readonly retryAfterMs: number | undefined }
  | { readonly outcome: "refused"; readonly status: number; readonly reason: string };

const TIMEOUT_MS = 10_000;
const RETRYABLE_STATUSES = new Set([408, 429, 500, 502, 503, 504]);

/**
 * POST events without retrying, using the CloudEvents HTTP binding: structured mode for one event, batched mode for
 * several. Safe to repeat, because events are deduplicated by id.
 */
export async function postEvents(
  endpoint: ShopEventEndpoint,
  events: readonly CloudEvent[],
  topic = "commands",
): Promise<PostOutcome> {
  const [only] = events;
  const single = events.length === 1;
  try {
    const response = await fetch(`${endpoint.url}/api/events/${topic}`, {
      method: "POST",
      headers: {
        authorization: `Bearer ${endpoint.token}`,
        "content-type": `application/cloudevents${single ? "" : "-batch"}+json`,
      },
      body: JSON.stringify(single ? only : events),
      signal: AbortSignal.timeout(TIMEOUT_MS),
    });
    const text = await response.text();
    return outcomeOf(response, text);
  } catch {
    return { outcome: "unavailable", retryAfterMs: undefined };
  }
}

function outcomeOf({ status, headers, ok }: Response, text: string): PostOutcome {
  if (ok) return { outcome: "accepted" };
  if (!RETRYABLE_STATUSES.has(status)) {
    return { outcome: "refused", status, reason: text.slice(0, 300) };
  }
  const seconds = Number(headers.get("retry-after") ?? Number.NaN);
  return { outcome: "unavailable", retryAfterMs: seconds > 0 ? seconds * 1_000 : undefined };
}
