import { createClient } from "@sagascope/core";
import { shareOf } from "@sagascope/core/internal/share";
import { eventually, isKafkaMissing, sized, skipReason } from "@sagascope/core/internal/testing";
import { expect, it, onTestFinished } from "vitest";
import { testKafkaFile } from "../../../../../packages/core/src/testing/fixtures/brokers/kafka-installation.ts";
import { sharedKafka } from "../../../../../packages/core/src/testing/fixtures/brokers/test-kafka.ts";
import { createCluster, type OwnCluster } from "./testing/own-cluster.ts";
import { databaseUrlOn, openSharesShop, queryOnce } from "./testing/shares-shop.ts";
import type { WorkerProcess } from "./testing/start-worker.ts";

const isMissing = isKafkaMissing();
const SHARES = [1, 2, 3, 4];
const ORDERS_PER_BATCH = sized(8, 40);
const WAIT_MS = 180_000;
const SHIPPED = ["reserve", "charge", "ship"];
const UNDONE = ["reserve", "charge", "undo charge", "undo reserve"];

/** Four databases on two servers, and a standby of the first. */
async function startShares() {
  const first = await createCluster();
  const [second, standby] = await Promise.all([createCluster(), first.copy()]);
  for (const server of [first, second, standby]) onTestFinished(server.remove);
  const [kafka] = await Promise.all([sharedKafka(), first.start(), second.start()]);
  standby.write("standby.signal", "");
  await standby.start([`primary_conninfo = 'host=127.0.0.1 port=${first.port} user=postgres'`]);
  const shop = await openSharesShop(kafka, testKafkaFile());
  onTestFinished(shop.close);
  const servers = new Map(SHARES.map((share) => [share, share <= 2 ? first : second]));
  const urlOf = (share: number) => databaseUrlOn(servers.get(share) as OwnCluster, `shop${share}`);
  const workers = new Map<number, WorkerProcess>();
  const startWorker = (share: number): Promise<void> => {
    const settings = { SAGASCOPE_SHARE: `${share}/4`, SAGASCOPE_STOP_MS: "500" };
    const worker = shop.startWorker(urlOf(share), settings);
    workers.set(share, worker);
    return worker.started;
  };
  for (const [share, { url }] of servers) await queryOnce(url, `CREATE DATABASE shop${share}`);
  await Promise.all(SHARES.map(startWorker));
  const workerOf = (share: number) => workers.get(share) as WorkerProcess;
  return { shop, first, second, standby, servers, urlOf, startWorker, workerOf };
}

it.skipIf(isMissing)(
  `four shares on one Kafka topic double and lose no effect through kills, a stopped server and a move${skipReason(isMissing, "Kafka")}`,
  { timeout: sized(400_000, 900_000) },
  async () => {
    const { shop, first, second, standby, servers, urlOf, startWorker, workerOf } =
      await startShares();
    const { bank } = shop;
    const expected = new Map<string, readonly string[]>();
    let serial = 0;

    /** Place a batch with equally many orders for each share. Every third is refused, and every start is sent twice. */
    const placeBatch = async (): Promise<readonly string[]> => {
      const orders: string[] = [];
      while (orders.length < ORDERS_PER_BATCH) {
        const order = `${++serial % 2 ? "order" : "заказ"}-${serial}`;
        if (shareOf(order, 4) !== (orders.length % 4) + 1) continue;
        orders.push(order);
        expected.set(order, expected.size % 3 === 0 ? UNDONE : SHIPPED);
      }
      await Promise.all(
        [...orders, ...orders].map((order) => shop.place(order, expected.get(order) === UNDONE)),
      );
      return orders;
    };
    const booksOf = (orders: readonly string[]) =>
      orders.map((order) => [order, bank.booksOf(order)]);
    const awaitBooks = (orders: readonly string[]) =>
      expect
        .poll(() => booksOf(orders), { timeout: WAIT_MS })
        .toEqual(orders.map((order) => [order, expected.get(order)]));

    /** Take shares down while the bank withholds their answers to a step. The other shares must keep working. */
    const interrupt = async (
      down: readonly number[],
      step: string,
      fault: () => Promise<unknown>,
    ) => {
      const held = down.map((share) => bank.hold(step, (order) => shareOf(order, 4) === share));
      await placeBatch();
      await Promise.all(held);
      await fault();
      bank.release();
      const orders = await placeBatch();
      const isDown = (order: string) => down.includes(shareOf(order, 4));
      await awaitBooks(orders.filter((order) => !isDown(order)));
      expect(orders.filter(isDown).flatMap(bank.booksOf)).toEqual([]);
    };

    for (const [share, step] of sized<[number, string][]>(
      [[1, "reserve"]],
      [
        [1, "reserve"],
        [3, "charge"],
        [4, "ship"],
      ],
    )) {
      await interrupt([share], step, () => workerOf(share).kill());
      await startWorker(share);
    }

    for (const [step, stop] of sized<[string, () => Promise<void>][]>(
      [["charge", second.crash]],
      [
        ["charge", second.crash],
        ["reserve", second.stop],
      ],
    )) {
      await interrupt([3, 4], step, stop);
      await second.start();
    }

    // The steps of "Add a server" in docs/how-to/use-several-databases.md.
    await interrupt([2], "reserve", async () => {
      workerOf(2).terminate();
      await workerOf(2).ended;
      await queryOnce(first.url, "ALTER DATABASE shop2 ALLOW_CONNECTIONS false");
      await queryOnce(
        first.url,
        "SELECT pg_terminate_backend(pid, 10000) FROM pg_stat_activity WHERE datname = 'shop2'",
      );
      const [written] = await queryOnce<{ lsn: string }>(
        first.url,
        "SELECT pg_current_wal_lsn() AS lsn",
      );
      const hasCaughtUp = `SELECT WHERE pg_last_wal_replay_lsn() >= '${written?.lsn}'`;
      await eventually(
        "the standby to catch up",
        async () => (await queryOnce(standby.url, hasCaughtUp)).length > 0,
        WAIT_MS,
      );
      await standby.promote();
      await queryOnce(standby.url, "DROP DATABASE shop1");
      await queryOnce(standby.url, "ALTER DATABASE shop2 ALLOW_CONNECTIONS true");
    });
    servers.set(2, standby);
    await startWorker(2);
    await queryOnce(first.url, "DROP DATABASE shop2");
    await placeBatch();

    const orders = [...expected.keys()];
    await awaitBooks(orders);
    const client = createClient({ databases: SHARES.map(urlOf) });
    onTestFinished(() => client.close());
    const outcomes = await Promise.all(
      orders.map((order) =>
        client.result("order", order, { timeoutMs: WAIT_MS }).then(
          () => SHIPPED,
          (error) => (error.reason === "failed" ? UNDONE : String(error)),
        ),
      ),
    );
    expect(outcomes).toEqual([...expected.values()]);
    expect(booksOf(orders)).toEqual([...expected]);
    for (const share of SHARES) {
      const instances = await queryOnce<{ subject: string }>(
        urlOf(share),
        "SELECT subject FROM sagascope.instance WHERE status <> 'active'",
      );
      expect(instances.map(({ subject }) => shareOf(subject, 4))).toEqual(
        Array(orders.length / 2).fill(share),
      );
      const letters = await queryOnce<{ subject: string; reason: string; step: string }>(
        urlOf(share),
        "SELECT subject, reason, errors -> 0 ->> 'source' AS step FROM sagascope.dead_letter",
      );
      // If a fault interrupts a call whose repeat is refused, the engine must report that the first may have taken effect.
      const unexpected = letters.filter(
        ({ subject, reason, step }) =>
          !(reason === "unknown_outcome" && step === "ship" && expected.get(subject) === UNDONE),
      );
      expect(unexpected).toEqual([]);
    }
  },
);
