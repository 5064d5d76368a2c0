// https://github.com/PagerDuty/developer-docs/tree/main/docs/events-API-v2
import { createHash } from "node:crypto";
import type { JsonObject } from "../../kernel/json.ts";
import type { AlertMessage, PagerDutyChannel } from "../alert-channel.ts";
import { NoticeRejectedError, ReceiverStatusError } from "./errors.ts";
import { incidentFields, oneLine } from "./message-text.ts";
import { postJson } from "./post-json.ts";

const DEFAULT_URL = "https://events.pagerduty.com/v2/enqueue";
const SUMMARY_LENGTH_MAX = 1_024;

/**
 * Trigger a PagerDuty alert, or resolve those that the earlier messages triggered. A test does both, so it leaves nothing open.
 *
 * @throws {NoticeRejectedError} for status 400, which PagerDuty asks not to retry
 */
export async function sendPagerDuty(
  channel: PagerDutyChannel,
  message: AlertMessage,
  noticeId: string,
  earlier: readonly AlertMessage[],
  allowedHosts: ReadonlySet<string>,
): Promise<void> {
  const post = (event: JsonObject): Promise<void> => postEvent(channel, event, allowedHosts);
  if (message.kind !== "recovered")
    await post({ ...triggerOf(message), dedup_key: dedupKeyOf(message, noticeId) });
  if (message.kind === "raised") return;
  const triggered = earlier.length > 0 ? earlier : [message];
  const keys = new Set(triggered.map((one) => dedupKeyOf(one, noticeId)));
  await Promise.all([...keys].map((key) => post({ event_action: "resolve", dedup_key: key })));
}

/** `withPagerKey` chooses these fields. Names are hashed, because a key has at most 255 characters. */
function dedupKeyOf({ alertId, incident }: AlertMessage, noticeId: string): string {
  const id = alertId ?? `test-${noticeId}`;
  if (incident === undefined) return id;
  const place = createHash("sha256").update(`${incident.saga}/${incident.step}`).digest("hex");
  return `${id}/${incident.harm}/${place.slice(0, 8)}`;
}

function triggerOf(message: AlertMessage): JsonObject {
  const { kind, summary, deployment = "Sagascope", incident, signal, rule, url } = message;
  const component = incident?.saga ?? message.subject;
  return {
    event_action: "trigger",
    payload: {
      // The cut must not leave half of a surrogate pair.
      summary: oneLine(`${deployment}: ${summary}`)
        .slice(0, SUMMARY_LENGTH_MAX)
        .replace(/\p{Cs}$/u, ""),
      source: deployment,
      severity: kind === "test" ? "info" : (incident?.severity ?? "error"),
      timestamp: message.raisedAt,
      ...(component && { component }),
      ...(signal && { class: signal }),
      custom_details: { ...incidentFields(message), Rule: rule },
    },
    client: "Sagascope",
    ...(url && { client_url: url, links: [{ href: url, text: "Open in Sagascope" }] }),
  };
}

async function postEvent(
  { url = DEFAULT_URL, routingKey }: PagerDutyChannel,
  event: JsonObject,
  allowedHosts: ReadonlySet<string>,
): Promise<void> {
  const body = JSON.stringify({ routing_key: routingKey, ...event });
  try {
    await postJson(new URL(url), body, {}, allowedHosts);
  } catch (error) {
    if (!(error instanceof ReceiverStatusError && error.status === 400)) throw error;
    throw new NoticeRejectedError(`${error.message}: check the integration key`);
  }
}
