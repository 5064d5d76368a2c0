import { randomUUID } from "node:crypto";
import { jsonLogger, parseSealKeys } from "@sagascope/core";
import {
  createAlertSender,
  postgresAlertStore,
  recordConsoleUrl,
  startAlertWatch,
} from "@sagascope/core/internal";
import { fromPgPool } from "@sagascope/core/postgres";
import { database } from "../database/database.ts";
import { consoleUrl, env } from "../env.ts";

/**
 * Start watching alerts in the console as well as in workers, because only a non-worker process can report that no
 * worker is alive. Only one of the watching processes is the leader at a time.
 */
export function watchAlerts(): void {
  const { SAGASCOPE_SEAL_KEYS, SAGASCOPE_ALERT_HOSTS, SAGASCOPE_PUBLIC_URL } = env();
  const keys = SAGASCOPE_SEAL_KEYS ? parseSealKeys(SAGASCOPE_SEAL_KEYS) : undefined;
  const sql = fromPgPool(database().pool);
  const store = postgresAlertStore(sql, keys);
  let isUrlRecorded = false;
  // Part of the evaluation, which is repeated if the database is unavailable at startup.
  async function lead(owner: string, leaseMs: number): Promise<boolean> {
    if (!isUrlRecorded)
      await recordConsoleUrl(sql, consoleUrl(), SAGASCOPE_PUBLIC_URL !== undefined);
    isUrlRecorded = true;
    return store.lead(owner, leaseMs);
  }
  startAlertWatch({
    store: { ...store, lead },
    owner: `console:${process.pid}:${randomUUID().slice(0, 8)}`,
    send: createAlertSender(SAGASCOPE_ALERT_HOSTS.split(",").flatMap((host) => host.trim() || [])),
    logger: jsonLogger((line) => process.stdout.write(`${line}\n`), { level: "info" }),
  });
}
