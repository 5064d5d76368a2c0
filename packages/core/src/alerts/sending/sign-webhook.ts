import { createHmac } from "node:crypto";

/**
 * The headers that let a receiver verify a webhook's origin and reject replays. The signature is the hex HMAC-SHA256 of
 * the timestamp (Unix seconds), a dot and the body as sent. `x-sagascope-id` is the same for every attempt of one
 * notification.
 */
export function webhookHeaders(
  secret: string,
  body: string,
  noticeId: string,
  now: Date,
): Readonly<Record<string, string>> {
  const timestamp = String(Math.floor(now.getTime() / 1_000));
  const signature = createHmac("sha256", secret).update(`${timestamp}.${body}`).digest("hex");
  return {
    "x-sagascope-id": noticeId,
    "x-sagascope-timestamp": timestamp,
    "x-sagascope-signature": `v1=${signature}`,
  };
}
