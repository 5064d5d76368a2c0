import type { AlertMessage, WebhookChannel } from "../alert-channel.ts";
import type { SendAlert } from "../watch-alerts.ts";
import { postJson } from "./post-json.ts";
import { sendEmail } from "./send-email.ts";
import { sendPagerDuty } from "./send-pagerduty.ts";
import { sendSlack } from "./send-slack.ts";
import { webhookHeaders } from "./sign-webhook.ts";

/**
 * Create a sender that delivers alerts over the network. Private addresses are refused, except for hosts that the
 * operator allows.
 *
 * @param hosts - host names or addresses, as listed in `SAGASCOPE_ALERT_HOSTS`
 */
export function createAlertSender(hosts: readonly string[]): SendAlert {
  const allowed = new Set(hosts.map((host) => host.toLowerCase()));
  return (channel, message, noticeId, earlier = []) => {
    switch (channel.kind) {
      case "webhook":
        return sendWebhook(channel, message, noticeId, allowed);
      case "slack":
        return sendSlack(channel, message, allowed);
      case "email":
        return sendEmail(channel, message, noticeId, allowed);
      case "pagerduty":
        return sendPagerDuty(channel, message, noticeId, earlier, allowed);
      default:
        return Promise.reject(new Error("this release does not know the channel's kind"));
    }
  };
}

function sendWebhook(
  { url, secret }: WebhookChannel,
  message: AlertMessage,
  noticeId: string,
  allowed: ReadonlySet<string>,
): Promise<void> {
  const body = JSON.stringify(message);
  return postJson(new URL(url), body, webhookHeaders(secret, body, noticeId, new Date()), allowed);
}
