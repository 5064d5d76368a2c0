import type { AlertMessage } from "../alert-channel.ts";
import { fieldLines, headlineOf, incidentFields } from "./message-text.ts";

const ZERO_WIDTH_SPACE = "\u200b";
/** Slack cannot escape these, so formatting is turned off for a text that has one. */
const FORMATTING = /[*_~`]/;

/** A message for a Slack-compatible webhook, in which users' text can neither mention anyone nor disguise a link. */
export function slackBody(message: AlertMessage): string {
  // An incident's summary already has its other fields.
  const fields = { Action: incidentFields(message).Action, Console: message.url };
  const text = escapeText([headlineOf(message), ...fieldLines(fields)].join("\n"));
  return JSON.stringify(FORMATTING.test(text) ? { text, mrkdwn: false } : { text });
}

/** Slack's mentions and links are in angle brackets. Mattermost also reads a bare `@name` and `[text](url)`. */
function escapeText(text: string): string {
  return text
    .replaceAll("&", "&amp;")
    .replaceAll("<", "&lt;")
    .replaceAll(">", "&gt;")
    .replace(/(?<![a-z\d])@(?=\w)|\](?=\()/gi, `$&${ZERO_WIDTH_SPACE}`);
}
