import type { IncidentFacts, Severity } from "./incident-facts.ts";

/** The kinds of notification channel. */
export const CHANNEL_KINDS = ["webhook", "slack", "email", "pagerduty"] as const;
export type ChannelKind = (typeof CHANNEL_KINDS)[number];

/** A notification channel, including the secrets needed to send to it. */
export type AlertChannel = WebhookChannel | SlackChannel | EmailChannel | PagerDutyChannel;

/** What a channel of any kind receives. */
export interface ChannelFilter {
  /** By default, every severity. The alerts of signals other than `incident` count as `error`. */
  readonly minSeverity?: Severity;
  /** Leaves out the texts of errors, which can contain customers' data. */
  readonly omitsErrors?: boolean;
}

/** A signed POST of {@link AlertMessage} as JSON. */
export interface WebhookChannel extends ChannelFilter {
  readonly kind: "webhook";
  readonly url: string;
  /** The signing key. Secret. */
  readonly secret: string;
}

/** A POST of `{"text": …}`, which Slack, Mattermost and others accept. */
export interface SlackChannel extends ChannelFilter {
  readonly kind: "slack";
  /** The webhook URL. Secret, because anyone who knows it can post to it. */
  readonly url: string;
}

/** An email, sent through an SMTP server. */
export interface EmailChannel extends ChannelFilter {
  readonly kind: "email";
  readonly host: string;
  readonly port: number;
  /**
   * `tls` is implicit TLS; `starttls` requires the upgrade to succeed; `none` is for servers on an internal network.
   */
  readonly security: "tls" | "starttls" | "none";
  readonly user?: string;
  /** The SMTP password. Secret. */
  readonly password?: string;
  readonly from: string;
  readonly to: readonly string[];
}

/** A PagerDuty service, through the Events API v2. */
export interface PagerDutyChannel extends ChannelFilter {
  readonly kind: "pagerduty";
  /** The integration key. Secret. */
  readonly routingKey: string;
  /** The endpoint. By default, that of PagerDuty's US service region. */
  readonly url?: string;
}

/** The content of a notification. It never includes envelope data. */
export interface AlertMessage {
  readonly kind: "raised" | "recovered" | "test";
  /** Absent from a test notification. */
  readonly alertId?: string;
  /** The console's host, or the database's name if no console has run, followed by any share. */
  readonly deployment?: string;
  /** The console's page for the alert. */
  readonly url?: string;
  readonly rule: string;
  readonly signal?: string;
  readonly subject?: string;
  readonly value?: number;
  readonly summary: string;
  /** When the alert was raised, in ISO 8601. */
  readonly raisedAt: string;
  readonly recoveredAt?: string;
  /** Set if the alert has ended although its condition may still hold. */
  readonly reason?: "rule-disabled" | "rule-deleted";
  /** Set for the signal `incident`. */
  readonly incident?: IncidentFacts;
}
