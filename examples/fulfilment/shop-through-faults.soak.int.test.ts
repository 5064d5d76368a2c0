import {
  createTestDatabase,
  eventually,
  skipReason,
  startDoomedConsumer,
  startTestEngine,
  type TestBrokerServer,
  type TestDatabase,
  testBrokers,
} from "@sagascope/core/internal/testing";
import { type Broker, BrokerUnavailableError } from "sagascope/brokers";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { COMMANDS_AT_BROKER, EVENTS_AT_BROKER } from "./shop-broker.ts";
import { shopOn } from "./shop-project.ts";
import { placedOrder } from "./testing/placed-order.ts";
import { worldFetch } from "./testing/world-fetch.ts";
import { publishEvents } from "./traffic/publish-events.ts";
import { createWorld } from "./world/world.ts";

const SENT_FIRST = 4;
const CAPTURES = "card/captures";

// The tests for all brokers run concurrently and share these simulated services, so each broker uses its own order
// numbers.
const world = createWorld(1, true, () => performance.now());
const KINDS = (await testBrokers()).map((kind, index) => ({
  ...kind,
  orders: Array.from({ length: 6 }, (_, n) => `order-${10 * index + n + 1}`),
}));
beforeAll(() => void vi.stubGlobal("fetch", worldFetch(world)));
afterAll(() => void vi.unstubAllGlobals());

describe.concurrent.each(KINDS)("the shop on $name, with faults", ({ isMissing, open, orders }) => {
  let database: TestDatabase;
  beforeAll(async () => {
    database = await createTestDatabase();
  });
  afterAll(async () => {
    await database?.drop();
  });

  it.skipIf(isMissing)(
    `charges each order once despite dropped connections, a consumer killed with orders in flight, and duplicates of every order${skipReason(isMissing, "this broker")} [EXA-08]`,
    async () => {
      const server = await open();
      const [sender, broker] = [server.connect(), server.connect()];
      await createTopicsOnceAvailable(sender);
      await sendUntilAccepted(sender, orders.slice(0, SENT_FIRST));
      const killConsumer = await holdSomeOrders(server);
      const engine = await startTestEngine(database, shopOn(broker));
      try {
        server.cut();
        await sendUntilAccepted(sender, orders);
        killConsumer();
        server.cut();
        await sendUntilAccepted(sender, orders.slice(SENT_FIRST));

        const count = async (text: string) =>
          Number((await database.pool.query<{ n: string }>(text)).rows[0]?.n);
        await eventually("every order to be complete", async () => {
          const complete = await count(
            "SELECT count(DISTINCT subject) AS n FROM sagascope.event WHERE type = 'order.completed'",
          );
          return complete === orders.length;
        });
        await eventually("everything to arrive twice and be processed", async () => {
          const came = await count(
            "SELECT count(*) AS n FROM sagascope.event WHERE type = 'shop.order.place'",
          );
          const open = await count("SELECT count(*) AS n FROM sagascope.delivery");
          return came >= 2 * orders.length && open === 0;
        });
        for (const order of orders) {
          const charges = world.calls(order).filter(({ operation }) => operation === CAPTURES);
          expect(charges).toMatchObject([{ order, carriedOut: 1 }]);
        }
      } finally {
        killConsumer();
        await engine.stop(0);
        await Promise.all([sender, broker].map((one) => one.close({ drainMs: 0 })));
        await server.close();
      }
    },
  );
});

/** A server that has just started, such as the run's Kafka, may miss the timeout of the first connection. */
async function createTopicsOnceAvailable(sender: Broker): Promise<void> {
  await eventually("the topics to be created", () =>
    sender.createTopics([COMMANDS_AT_BROKER, EVENTS_AT_BROKER]).then(
      () => true,
      (error: unknown) => (error instanceof BrokerUnavailableError ? false : Promise.reject(error)),
    ),
  );
}

/** Resend each order until it is accepted, as an at-least-once producer would. */
async function sendUntilAccepted(sender: Broker, orders: readonly string[]): Promise<void> {
  for (const order of orders) {
    await eventually("an order to be accepted", async () => {
      const { outcome } = await publishEvents(sender, [placedOrder(order)]);
      return outcome === "accepted";
    });
  }
}

/**
 * Start a consumer that takes some orders without acknowledging them.
 *
 * @returns a function that kills the consumer's process, or closes the consumer if the broker is in memory
 */
async function holdSomeOrders(server: TestBrokerServer): Promise<() => void> {
  if (server.elsewhere !== undefined) {
    const doomed = await startDoomedConsumer(server.elsewhere, COMMANDS_AT_BROKER);
    expect(doomed.held).toBeGreaterThan(0);
    return doomed.kill;
  }
  const dying = server.connect();
  const taken = await dying.subscribe(COMMANDS_AT_BROKER).take(SENT_FIRST);
  expect(taken.length).toBeGreaterThan(0);
  return () => void dying.close({ drainMs: 0 });
}
