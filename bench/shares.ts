/**
 * Measures the database work per saga with one, two and four shares at the same total load; see bench/README.md. It starts
 * its own PostgreSQL and Kafka. `npx tsx bench/shares.ts [--shares 1,2,4] [--orders 3000] [--per-second 50]`
 */

import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { createCluster } from "../apps/worker/src/services/worker/testing/own-cluster.ts";
import {
  databaseUrlOn,
  openSharesShop,
  queryOnce,
  type SharesShop,
} from "../apps/worker/src/services/worker/testing/shares-shop.ts";
import { testKafkaFile } from "../packages/core/src/testing/fixtures/brokers/kafka-installation.ts";
import { startOwnKafka } from "../packages/core/src/testing/fixtures/brokers/own-kafka.ts";
import { testKafka } from "../packages/core/src/testing/fixtures/brokers/test-kafka.ts";
import { countOf } from "./comparison/options.ts";
import { describeMachine, writeResults } from "./comparison/write-results.ts";

const WARM_UP_ORDERS = 200;
const PLACED_AT_ONCE = 500;
const FINISH_MAX_MS = 300_000;
/** A worker's defaults, in place of the quick takeover that tests use. */
const SETTINGS = { SAGASCOPE_HEARTBEAT_MS: "", SAGASCOPE_SESSION_GRACE_MS: "" };

const WORK = `
  SELECT sum(calls)::float8 AS statements, sum(wal_bytes)::float8 AS "walBytes"
  FROM pg_stat_statements s JOIN pg_database d ON d.oid = s.dbid
  WHERE d.datname LIKE 'shop%' GROUP BY d.datname ORDER BY d.datname`;
const WAL = "SELECT (pg_current_wal_lsn() - '0/0')::float8 AS bytes";

const text = { type: "string" } as const;
const { values } = parseArgs({ options: { shares: text, orders: text, "per-second": text } });
const counts = (values.shares ?? "1,2,4").split(",").map((count) => countOf("shares", count));
const orders = countOf("orders", values.orders ?? "3000");
const perSecond =
  values["per-second"] === undefined ? undefined : countOf("per-second", values["per-second"]);

const startedAt = new Date();
const server = await createCluster();
const kafka = await startOwnKafka();
try {
  await server.start([
    "shared_preload_libraries = 'pg_stat_statements'",
    "fsync = on",
    "wal_level = replica",
    "shared_buffers = 256MB",
    "checkpoint_timeout = 1h",
    "max_wal_size = 8GB",
    "autovacuum = off",
  ]);
  await queryOnce(server.url, "CREATE EXTENSION pg_stat_statements");
  const runs = [];
  for (const count of counts) runs.push(await measureWith(count));
  console.table(runs);
  const results = {
    startedAt,
    machine: await describeMachine(server.url),
    orders,
    perSecond,
    runs,
  };
  console.log(
    `written to ${writeResults(startedAt, perSecond ? "shares-paced" : "shares", results)}`,
  );
} finally {
  await Promise.all([kafka.stop(), server.remove()]);
}

async function measureWith(count: number) {
  const names = Array.from({ length: count }, (_, at) => `shop${at + 1}`);
  const shop = await openSharesShop(testKafka(kafka), testKafkaFile());
  try {
    for (const name of names) await queryOnce(server.url, `CREATE DATABASE ${name}`);
    await Promise.all(
      names.map((name, at) => {
        const share = count === 1 ? "" : `${at + 1}/${count}`;
        return shop.startWorker(databaseUrlOn(server, name), {
          ...SETTINGS,
          SAGASCOPE_SHARE: share,
        }).started;
      }),
    );
    await runOrders(shop, "warm-up", WARM_UP_ORDERS);
    await queryOnce(server.url, "SELECT pg_stat_statements_reset()");
    const [before] = await queryOnce<{ bytes: number }>(server.url, WAL);
    const startedMs = performance.now();
    await runOrders(shop, "order", orders, perSecond);
    const seconds = (performance.now() - startedMs) / 1_000;
    const [after] = await queryOnce<{ bytes: number }>(server.url, WAL);
    const work = await queryOnce<{ statements: number; walBytes: number }>(server.url, WORK);
    const statements = work.map((one) => one.statements);
    const run = {
      shares: count,
      perSecond: Math.round(orders / seconds),
      statementsPerOrder: Math.round((100 * sum(statements)) / orders) / 100,
      walBytesPerOrder: Math.round(((after?.bytes ?? 0) - (before?.bytes ?? 0)) / orders),
      mostStatements: overEvenPart(statements),
      mostWal: overEvenPart(work.map(({ walBytes }) => walBytes)),
    };
    console.error(JSON.stringify(run));
    return run;
  } finally {
    await shop.close();
    for (const name of names)
      await queryOnce(server.url, `DROP DATABASE IF EXISTS ${name} WITH (FORCE)`);
  }
}

/** Place orders, as a backlog or at a rate, and wait until the bank has shipped them all. */
async function runOrders(
  shop: SharesShop,
  prefix: string,
  total: number,
  rate?: number,
): Promise<void> {
  const subjects = Array.from({ length: total }, (_, at) => `${prefix}-${at}`);
  const atOnce = rate === undefined ? PLACED_AT_ONCE : 1;
  const startedMs = performance.now();
  for (let at = 0; at < total; at += atOnce) {
    if (rate !== undefined)
      await sleep(Math.max(0, startedMs + (at * 1_000) / rate - performance.now()));
    await Promise.all(subjects.slice(at, at + atOnce).map((order) => shop.place(order, false)));
  }
  while (!subjects.every((order) => shop.bank.booksOf(order).includes("ship"))) {
    if (performance.now() - startedMs > FINISH_MAX_MS) throw new Error("the orders did not finish");
    await sleep(100);
  }
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, one) => total + one, 0);
}

/** The largest number as a multiple of an even part. */
function overEvenPart(numbers: readonly number[]): number {
  return Math.round((100 * Math.max(...numbers) * numbers.length) / sum(numbers)) / 100;
}
