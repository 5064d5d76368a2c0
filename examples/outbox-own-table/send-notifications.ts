import type pg from "pg";
import type { Logger } from "sagascope/core";
import { createOutboxRelay, type OutboxRelay } from "sagascope/outbox";
import { notificationStorage } from "./notification-storage.ts";

export interface PurchaseNotice {
  readonly purchase: number;
  readonly total: number;
}

/** Sends an email. If it throws, the relay retries the message. */
export type SendMail = (to: string, notice: PurchaseNotice) => Promise<void>;

/** A relay from the table `notification` to a mail server. Any number of processes may run one. */
export function sendNotifications(pool: pg.Pool, send: SendMail, logger?: Logger): OutboxRelay {
  return createOutboxRelay<PurchaseNotice>({
    storage: notificationStorage(pool),
    topics: ["mail"],
    publish: ({ key = "nobody", body }) => send(key, body),
    attemptsMax: 5,
    ...(logger === undefined ? {} : { logger }),
  });
}
