// The person on call: a webhook with the rule that the console offers for a new channel.
import { once } from "node:events";
import http from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import type pg from "pg";
import type { AlertMessage } from "../../packages/core/src/alerts/alert-channel.ts";
import {
  generateSealKey,
  parseSealKeys,
} from "../../packages/core/src/kernel/seal/seal-key-ring.ts";
import { saveChannel } from "../../packages/core/src/stores/postgres/alerts/edit-alerts.ts";
import { notifyOfIncidents } from "../../packages/core/src/stores/postgres/alerts/incident-rule.ts";
import { fromPgPool } from "../../packages/core/src/stores/postgres/sql.ts";

/** Read from the tables, and not from the incident list, which is under test. A step is known only for a call. */
const IN_NEED = `
  SELECT consumer AS machine, subject, reason,
         reason = 'unknown_outcome' OR (reason = 'dead_letter_state' AND states = '{compensationFailed}') AS "isCritical",
         regexp_replace(split_part(coalesce(
           substring(work_key FROM '^call:.*/([^/]+)/[0-9]+$'), (SELECT ref FROM sagascope.effect WHERE id = effect_id)),
           '[', 1), '^compensate_', '') AS step
  FROM sagascope.dead_letter WHERE resolved_at IS NULL`;

/** Shortens the wait between the alerts of an outage. */
const PASS_TIME = `
  UPDATE sagascope.alert SET announced = jsonb_set(announced::jsonb, '{atMs}', to_jsonb((announced ->> 'atMs')::bigint - 20000))::json
  WHERE id IN (SELECT id FROM sagascope.alert WHERE recovered_at IS NULL FOR UPDATE SKIP LOCKED)`;

interface Need extends Record<"machine" | "subject" | "reason", string> {
  readonly isCritical: boolean;
  readonly step: string | null;
}

export interface OnCall {
  /** What a worker needs to reach the webhook. */
  readonly settings: Readonly<Record<string, string>>;
  readonly messages: readonly AlertMessage[];
  /** Create the channel and its rule. */
  subscribe(): Promise<void>;
  /** The sagas that need a person, but for which the channel has no open alert of that step and severity. */
  listUnannounced(): Promise<readonly string[]>;
  close(): void;
}

export async function startOnCall(pool: pg.Pool): Promise<OnCall> {
  const messages: AlertMessage[] = [];
  const server = http.createServer((request, response) => {
    json(request).then(
      (message) => {
        messages.push(message as AlertMessage);
        response.end();
      },
      () => response.destroy(), // its sender was killed
    );
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const keys = `k1:${generateSealKey()}`;
  return {
    messages,
    settings: { SAGASCOPE_SEAL_KEYS: keys, SAGASCOPE_ALERT_HOSTS: "127.0.0.1" },
    async subscribe() {
      const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
      const channel = { kind: "webhook", url, secret: "a secret of some length" } as const;
      const draft = { id: undefined, name: "on call", channel };
      const sql = fromPgPool(pool);
      await notifyOfIncidents(
        sql,
        await saveChannel(sql, parseSealKeys(keys), draft, "ada"),
        "ada",
      );
    },
    async listUnannounced() {
      const ended = messages.flatMap(({ kind, alertId }) => (kind === "recovered" ? alertId : []));
      const open = messages.filter(({ alertId }) => !ended.includes(alertId));
      const { rows } = await pool.query<Need>(IN_NEED);
      const missing = rows.filter((need) => !open.some((message) => announces(message, need)));
      if (missing.some(({ isCritical }) => !isCritical)) await pool.query(PASS_TIME);
      return missing.map(
        ({ machine, subject, reason, step }) =>
          `an alert for ${reason} of ${machine}/${subject} at ${step}`,
      );
    },
    close: () => server.close().closeAllConnections(),
  };
}

function announces({ incident }: AlertMessage, { machine, step, isCritical }: Need): boolean {
  if (incident === undefined || (isCritical && incident.severity !== "critical")) return false;
  return [`${incident.saga} ${incident.step}`, ...(incident.otherPlaces ?? [])]
    .map((place) => place.split(" "))
    .some((words) => words[0] === machine && (step === null || words.includes(step)));
}
