// What one channel receives of a notification. It is applied before a notification is stored.
import { displayRedactorOf } from "../kernel/redaction/personal-data.ts";
import type { AlertChannel, AlertMessage, ChannelFilter } from "./alert-channel.ts";
import { isAbove } from "./incident-facts.ts";

const builtIn = displayRedactorOf();

export type ChannelSettings = ChannelFilter & Pick<AlertChannel, "kind">;

export function isSevereEnough(
  { incident }: AlertMessage,
  { minSeverity = "warning" }: ChannelFilter,
): boolean {
  return !isAbove(minSeverity, incident?.severity ?? "error");
}

/** Omit the errors, or mask their personal data. */
export function withoutPersonalData(
  message: AlertMessage,
  { omitsErrors }: ChannelSettings,
): AlertMessage {
  const { incident, summary } = message;
  if (!incident?.cause) return message;
  const cause = omitsErrors ? "" : builtIn.redactText(incident.cause);
  return {
    ...message,
    summary: summary.replaceAll(`: ${incident.cause}`, () => cause && `: ${cause}`),
    incident: { ...incident, cause },
  };
}

/**
 * PagerDuty wakes someone only for a key that is not open. Every release derives the key from the alert's id and the
 * incident's harm and place, so a page gets a numbered id, and a repeat gets those fields of the message before it.
 *
 * @param sentCount - how many of the alert's messages may have reached the channel
 */
export function withPagerKey(
  message: AlertMessage,
  isPage: boolean,
  last: AlertMessage | null,
  sentCount: number,
): AlertMessage {
  const { alertId, incident } = message;
  if (incident === undefined || last?.incident === undefined || last.alertId === undefined)
    return message;
  if (isPage) return { ...message, alertId: `${alertId}/${sentCount + 1}` };
  const { harm, saga, step } = last.incident;
  return { ...message, alertId: last.alertId, incident: { ...incident, harm, saga, step } };
}
