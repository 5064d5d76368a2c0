// Usage: DATABASE_URL=postgresql://… npx tsx main.ts

import pg from "pg";
import { jsonLogger } from "sagascope/core";
import { stopOnSignals } from "sagascope/outbox";
import { sendNotifications } from "./send-notifications.ts";

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL });
// Without these listeners, losing an idle or checked-out connection would crash the process. With them, the next query
// reports the error.
pool.on("error", () => undefined);
pool.on("connect", (client) => client.on("error", () => undefined));
const logger = jsonLogger((line) => process.stderr.write(`${line}\n`), { level: "info" });
const print = async (to: string, notice: object) =>
  void process.stdout.write(`to ${to}: ${JSON.stringify(notice)}\n`);

const relay = sendNotifications(pool, print, logger);
stopOnSignals(process, { stop: (deadlineMs) => relay.stop(deadlineMs).then(() => pool.end()) });
relay.start();
