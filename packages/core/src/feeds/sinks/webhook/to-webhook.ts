import { type Clock, systemClock } from "../../../kernel/clock.ts";
import { InvalidConfigError } from "../../../kernel/errors.ts";
import { isError } from "../../../kernel/realm.ts";
import { requestedDelayOf } from "../../../kernel/retry-errors.ts";
import { errorMessage } from "../../../kernel/thrown.ts";
import type { FeedReceipt, FeedRecord, FeedSink } from "../../../projects/feed.ts";
import { cloudEventEncoding } from "../../encoding/cloud-event-encoding.ts";
import {
  type EncodedRecord,
  encodeFront,
  type FeedEncoding,
} from "../../encoding/feed-encoding.ts";
import { BatchRefusedError } from "../../errors.ts";
import { WebhookRefusedError, WebhookUnavailableError } from "./errors.ts";
import {
  parseWebhookSecret,
  type WebhookKey,
  webhookHeaders,
  webhookIdOf,
} from "./sign-webhook.ts";

/** Statuses that a message can cause: the receiver rejects its content, or its handler throws on it. */
const REFUSAL_STATUSES: ReadonlySet<number> = new Set([400, 409, 412, 413, 415, 422, 500]);

export interface WebhookOptions {
  /** The HTTP or HTTPS URL to post to. It must not contain credentials. */
  readonly url: string;
  /** The signing secret (`whsec_…`) that the receiver also has. Pass several while rotating it. */
  readonly secret: string | readonly string[];
  /** One request per event (the default), or one per batch as a JSON array. */
  readonly requests?: "each" | "batch";
  /** How events are encoded; CloudEvents by default. */
  readonly encoding?: FeedEncoding;
  /** Headers to add to every request. A `Content-Type` replaces the encoding's; the signature's headers cannot be replaced. */
  readonly headers?: Readonly<Record<string, string>>;
  /** Sends the requests. Default: the global `fetch`. */
  readonly fetch?: typeof fetch;
  /** The time source for signatures and `Retry-After` dates. Default: the system clock. */
  readonly clock?: Clock;
}

interface Message {
  readonly id: string;
  readonly contentType: string;
  readonly body: string;
}

/**
 * Send events to a URL, signed by the Standard Webhooks specification. Any 2xx response accepts a message; redirects are not
 * followed. `webhook-id` is the same when the same events are sent again, so that receivers can deduplicate.
 *
 * Statuses 400, 409, 412, 413, 415, 422 and 500 count against the message, unless they carry `Retry-After`. Every other
 * failure is an outage.
 *
 * @throws {InvalidConfigError} if URL or secret cannot be used
 */
export function toWebhook(options: WebhookOptions): FeedSink {
  const url = parseUrl(options.url);
  const keys = [options.secret].flat().map(parseWebhookSecret);
  if (keys.length === 0) throw new InvalidConfigError("secret", "must not be empty");
  const { encoding = cloudEventEncoding, requests = "each" } = options;
  const send = (message: Message, signal: AbortSignal) =>
    post(options, { url, keys }, message, signal);

  const deliver = async (
    batch: readonly FeedRecord[],
    signal: AbortSignal,
  ): Promise<FeedReceipt> => {
    const { encoded, failure } = encodeFront(encoding, batch);
    if (requests === "batch")
      await sendAsOne(encoded, encoding, (message) => send(message, signal));
    else await sendEach(encoded, (message) => send(message, signal));
    if (failure !== undefined) throw new BatchRefusedError(encoded.length, failure.error);
    return { duplicates: 0 };
  };

  return {
    kind: "webhook",
    target: `${url.origin}${url.pathname}`, // the query and fragment may contain a secret
    open: async () => ({
      deliver: (batch, { signal }) => deliver(batch, signal),
      close: async () => undefined,
    }),
  };
}

async function sendEach(
  encoded: readonly EncodedRecord[],
  send: (message: Message) => Promise<void>,
): Promise<void> {
  for (const [index, { messageId, contentType, body }] of encoded.entries()) {
    try {
      await send({ id: webhookIdOf([messageId]), contentType, body });
    } catch (error) {
      throw new BatchRefusedError(index, error);
    }
  }
}

async function sendAsOne(
  encoded: readonly EncodedRecord[],
  { batchContentType }: FeedEncoding,
  send: (message: Message) => Promise<void>,
): Promise<void> {
  if (encoded.length === 0) return;
  await send({
    id: webhookIdOf(encoded.map(({ messageId }) => messageId)),
    contentType: batchContentType,
    body: `[${encoded.map(({ body }) => body).join(",")}]`,
  });
}

async function post(
  { fetch: request = fetch, headers, clock = systemClock }: WebhookOptions,
  { url, keys }: { readonly url: URL; readonly keys: readonly WebhookKey[] },
  message: Message,
  signal: AbortSignal,
): Promise<void> {
  const signed = webhookHeaders(keys, { ...message, at: clock.now() });
  let response: Response;
  try {
    response = await request(url, {
      method: "POST",
      headers: mergeHeaders(mergeHeaders({ "content-type": message.contentType }, headers), signed),
      body: message.body,
      redirect: "manual",
      signal,
    });
    await response.body?.cancel();
  } catch (error) {
    throw new WebhookUnavailableError(reasonOf(error), { cause: error });
  }
  if (response.ok) return;
  const retryAfterMs = requestedDelayOf(response, clock.now())?.ms;
  if (REFUSAL_STATUSES.has(response.status) && retryAfterMs === undefined)
    throw new WebhookRefusedError(response.status);
  throw new WebhookUnavailableError(`answered ${response.status}`, { retryAfterMs });
}

/** A header in `overrides` also replaces one whose name differs in case, whose value `fetch` would otherwise join with its own. */
function mergeHeaders(
  defaults: Readonly<Record<string, string>>,
  overrides: Readonly<Record<string, string>> = {},
): Record<string, string> {
  const names = new Set(Object.keys(overrides).map((name) => name.toLowerCase()));
  const kept = Object.entries(defaults).filter(([name]) => !names.has(name.toLowerCase()));
  return { ...Object.fromEntries(kept), ...overrides };
}

/** The reason why a request failed. `fetch` reports only "fetch failed", and puts the real reason in `cause`. */
function reasonOf(error: unknown): string {
  const cause = isError(error) && isError(error.cause) ? error.cause : error;
  return errorMessage(cause);
}

function parseUrl(text: string): URL {
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (url !== undefined && /^https?:$/.test(url.protocol) && url.username === "") return url;
  throw new InvalidConfigError("url", "must be http or https, without credentials");
}
