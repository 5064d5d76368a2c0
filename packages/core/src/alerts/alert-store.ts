import type { AlertChannel, AlertMessage } from "./alert-channel.ts";
import type { AlertReading, AlertRule, OpenAlert } from "./alert-rule.ts";
import type { IncidentReading } from "./incident-reading.ts";
import type { AlertChange } from "./plan-alerts.ts";

/** A pending notification, claimed by the process that is sending it. */
export interface ClaimedNotice {
  readonly id: string;
  /** The id that the receiver sees, which is unique across deployments. By default `id`. */
  readonly publicId?: string;
  readonly channelId: string;
  /** The number of send attempts, including the current one. */
  readonly attempts: number;
  readonly message: AlertMessage;
  /** For a recovery: the alert's earlier messages that may have reached this channel. */
  readonly earlier?: readonly AlertMessage[];
  /** Undefined if the channel has been deleted. */
  readonly channel: AlertChannel | undefined;
  /** Why the channel's secrets cannot be decrypted; undefined if they can. */
  readonly problem: string | undefined;
}

/** The outcome of an attempt to send a notification. `again` schedules a retry after `delayMs`. */
export type NoticeOutcome =
  | { readonly kind: "sent" }
  | {
      readonly kind: "again";
      readonly error: string;
      readonly delayMs: number;
      /** Set if this process cannot send it. That uses no attempt, and other processes need not wait. */
      readonly isLeftToOthers?: true;
    }
  | { readonly kind: "gave up"; readonly error: string };

/** The storage port for alert evaluation and notification. */
export interface AlertStore {
  /**
   * Acquire or renew the lease that lets a single process evaluate rules.
   *
   * @returns whether `owner` holds the lease
   */
  lead(owner: string, leaseMs: number): Promise<boolean>;
  /** Release the lease. */
  resign(owner: string): Promise<void>;
  rules(): Promise<readonly AlertRule[]>;
  /** The readings of every signal but `incident`. */
  readings(): Promise<readonly AlertReading[]>;
  incidents(): Promise<readonly IncidentReading[]>;
  /** For each machine, its project and the machines that run it as a child saga. */
  owners(): Promise<ReadonlyMap<string, readonly string[]>>;
  open(): Promise<readonly OpenAlert[]>;
  /**
   * Write alert changes and their notifications in one transaction. An alert that another process has raised in the
   * meantime is not raised again.
   */
  apply(owner: string, changes: readonly AlertChange[], now: Date): Promise<void>;
  /** Claim due notifications, hiding them from other processes for `hideMs`. Those of one alert and channel are claimed in turn. */
  claimNotices(limit: number, hideMs: number): Promise<readonly ClaimedNotice[]>;
  settleNotice(id: string, outcome: NoticeOutcome): Promise<void>;
  /** Delete recovered alerts and finished notifications older than `keepMs`. */
  forget(keepMs: number): Promise<number>;
}
