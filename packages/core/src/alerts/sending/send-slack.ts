// https://docs.slack.dev/messaging/sending-messages-using-incoming-webhooks#handling_errors
import type { AlertMessage, SlackChannel } from "../alert-channel.ts";
import { NoticeRejectedError, ReceiverStatusError } from "./errors.ts";
import { postJson } from "./post-json.ts";
import { slackBody } from "./slack-body.ts";

const PERMANENT_STATUSES = [400, 403, 404, 410];
const ERROR_CODES = [
  "action_prohibited",
  "channel_is_archived",
  "channel_not_found",
  "invalid_payload",
  "invalid_token",
  "no_active_hooks",
  "no_service",
  "no_service_id",
  "no_team",
  "no_text",
  "posting_to_general_channel_denied",
  "team_disabled",
  "user_not_found",
];

/** @throws {NoticeRejectedError} if another attempt cannot succeed, as for an archived channel */
export async function sendSlack(
  { url }: SlackChannel,
  message: AlertMessage,
  allowedHosts: ReadonlySet<string>,
): Promise<void> {
  try {
    await postJson(new URL(url), slackBody(message), {}, allowedHosts, ERROR_CODES);
  } catch (error) {
    if (!(error instanceof ReceiverStatusError && PERMANENT_STATUSES.includes(error.status)))
      throw error;
    throw new NoticeRejectedError(`${error.message}: check the webhook and its channel`);
  }
}
