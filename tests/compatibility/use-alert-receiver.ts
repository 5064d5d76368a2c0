// The set-up for the stored formats that have alerts. Their channels are the webhook `/chat` and the PagerDuty channel `/pager`.
import { once } from "node:events";
import { readFileSync } from "node:fs";
import http from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { afterAll, beforeAll, expect } from "vitest";
import { createAlertSender } from "../../packages/core/src/alerts/sending/create-sender.ts";
import { evaluateAlerts } from "../../packages/core/src/alerts/watch-alerts.ts";
import { silentLogger } from "../../packages/core/src/kernel/logger.ts";
import { parseSealKeys } from "../../packages/core/src/kernel/seal/seal-key-ring.ts";
import { postgresAlertStore } from "../../packages/core/src/stores/postgres/alerts/postgres-alert-store.ts";
import { fromPgPool } from "../../packages/core/src/stores/postgres/index.ts";
import { SETTINGS } from "./released-database.ts";
import { SOON, type useFormat } from "./use-format.ts";

/** A request to a channel. */
export interface Notification {
  readonly path: string | undefined;
  readonly id: unknown;
  readonly body: Readonly<Record<string, unknown>>;
}

export const RECEIVER_HOST = "127.0.0.1";

/** What a receiver matches or deduplicates each request by, sorted. */
export function keysOf(notifications: readonly Notification[], channel: string): string[] {
  return notifications
    .filter(({ path }) => path === channel)
    .map(({ body }) => `${body.kind ?? body.event_action} ${body.alertId ?? body.dedup_key}`)
    .toSorted();
}

/** Receive the notifications of a format's channels during a file's tests. */
export function useAlertReceiver(format: string, fixture: ReturnType<typeof useFormat>) {
  const { rows } = fixture;
  const released: readonly Notification[] = readFileSync(
    new URL(`${format}/notifications.jsonl`, import.meta.url),
    "utf8",
  )
    .trim()
    .split(/\r?\n/)
    .map((line) => JSON.parse(line));
  const received: Notification[] = [];
  const receiver = http.createServer(async (request, response) => {
    const body = (await json(request)) as Notification["body"];
    received.push({ path: request.url, id: request.headers["x-sagascope-id"], body });
    response.writeHead(202).end();
  });

  beforeAll(async () => {
    await once(receiver.listen(0, RECEIVER_HOST), "listening");
    // The channels still have the port of the receiver that the release notified.
    await rows(
      "UPDATE sagascope.alert_channel SET settings = regexp_replace(settings::text, 'http://[^/]+', $1)::json",
      `http://${RECEIVER_HOST}:${(receiver.address() as AddressInfo).port}`,
    );
    // The notifications of an open alert outlast their retention.
    await rows("UPDATE sagascope.alert_notice SET ended_at = ended_at - interval '1 year'");
  });
  afterAll(() => receiver.close().closeAllConnections());

  /** Evaluate the rules and send what is due, as a worker does every five seconds. */
  async function evaluate(): Promise<void> {
    const keys = parseSealKeys(SETTINGS.SAGASCOPE_SEAL_KEYS);
    const store = postgresAlertStore(fromPgPool(fixture.database.pool), keys);
    const send = createAlertSender([RECEIVER_HOST]);
    const takeOver = async () => {
      await rows("UPDATE sagascope.alert_watch SET leased_until = NULL");
      return evaluateAlerts({ store, owner: "test", send, logger: silentLogger });
    };
    await expect.poll(takeOver, SOON).toMatchObject({ leads: true });
    const unsent = () => rows("SELECT id FROM sagascope.alert_notice WHERE ended_at IS NULL");
    await expect.poll(unsent, SOON).toEqual([]);
  }

  return {
    /** The requests that the release had sent. */
    released,
    received,
    evaluate,

    /** After a minute without their causes, the alerts recover once, under the keys with which the release raised them. */
    async expectRecoveries(): Promise<void> {
      received.length = 0;
      await evaluate();
      await rows("UPDATE sagascope.alert SET silent_since = silent_since - interval '1 minute'");
      await evaluate();
      const endsOf = (channel: string, end: string) =>
        keysOf(released, channel).map((key) => key.replace(/^\w+/, end));
      expect(keysOf(received, "/chat")).toEqual(endsOf("/chat", "recovered"));
      expect(keysOf(received, "/pager")).toEqual(endsOf("/pager", "resolve"));
    },
  };
}
