import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { envelopeOf, newTopic } from "../testing/contracts/brokers/contract-bench.ts";
import { awsError, startSqsProxy } from "../testing/fixtures/brokers/sqs-proxy.ts";
import { type TestBrokerServer, testBrokers } from "../testing/fixtures/brokers/test-brokers.ts";
import { closedAfterTest } from "../testing/fixtures/closed-after-test.ts";
import { eventually } from "../testing/fixtures/eventually.ts";
import { startSqs } from "../testing/fixtures/failing-services/sqs-service.ts";
import { hasProgram, startOwnServer } from "../testing/fixtures/network/own-server.ts";
import { skipReason } from "../testing/fixtures/skip-reason.ts";
import type { EndCheck } from "./broker-driver.ts";
import { redisCommands } from "./redis-streams/redis-commands.ts";
import { redisStreamsBroker } from "./redis-streams/redis-streams-broker.ts";
import { sqsBroker } from "./sqs/sqs-broker.ts";
import type { IntakeSubscription } from "./subscription.ts";

const BACKLOG = 4;
/** These cannot count their messages, so they pass an end only once its subjects have none left. */
const UNCOUNTED = ["memory", "Postgres"];

describe.each(await testBrokers())("a marked end on $name", ({ name, isMissing, open }) => {
  describe.skipIf(isMissing)(`with a backlog${skipReason(isMissing, name)}`, () => {
    let server: TestBrokerServer;
    beforeAll(async () => {
      server = await open();
    }, 120_000);
    afterAll(() => server.close());

    it("shows progress, and is passed after the backlog although more messages keep arriving", async () => {
      const broker = closedAfterTest(server.connect());
      const topic = newTopic();
      const laterSubject = (n: number) => (UNCOUNTED.includes(name) ? `later-${n}` : "order-1");
      for (let n = 0; n < BACKLOG; n += 1) await broker.publish(topic, envelopeOf("order-1", n));
      const subscription: IntakeSubscription = broker.subscribe(topic);
      onTestFinished(() => subscription.close());
      let [delivery] = await subscription.take(1);
      const isPassed = await subscription.markEnd?.();
      const positions = new Set<unknown>();
      let backlog = BACKLOG;
      for (let n = BACKLOG; !(await isPassed?.((one) => positions.add(one))); n += 1) {
        expect(n).toBeLessThan(10 * BACKLOG);
        await broker.publish(topic, envelopeOf(laterSubject(n), n));
        if (delivery?.envelope.subject === "order-1") backlog -= 1;
        await delivery?.ack();
        [delivery] = await subscription.take(1);
      }
      await delivery?.ack();
      expect(backlog).toBeLessThanOrEqual(0);
      expect(positions.size).toBeGreaterThan(1);
    });
  });
});

/** Read a backlog that does not fit the subscription's window. */
async function expectToPassAfterBacklog(subscription: IntakeSubscription): Promise<void> {
  let isPassed: EndCheck | undefined;
  for (let n = 0; n < BACKLOG; n += 1) {
    const [delivery] = await subscription.take(1);
    isPassed ??= await subscription.markEnd?.();
    expect(await isPassed?.()).toBe(false);
    await delivery?.ack();
  }
  await eventually("the end", async () => isPassed?.());
}

const noRedis = !(await hasProgram("redis-server"));

it.skipIf(noRedis).for([["-xinfo"], ["-xrange", "-xrevrange"]])(
  `a marked end on Redis is passed after the backlog under the ACL %s${skipReason(noRedis, "redis-server")}`,
  async (denied) => {
    const server = await startOwnServer("redis-server", ({ port, folder }) => [
      ...["--bind", "127.0.0.1", "--port", String(port), "--dir", folder],
      ...["--user", "default", "on", "nopass", "~*", "+@all", ...denied],
    ]);
    onTestFinished(() => server.stop());
    const url = `redis://127.0.0.1:${server.port}`;
    const { send, close } = redisCommands({ url, timeoutMs: 5_000 });
    onTestFinished(close);
    await send(["XGROUP", "CREATE", "in", "shop", "0", "MKSTREAM"]);
    const broker = closedAfterTest(redisStreamsBroker({ url }));
    for (let n = 0; n < BACKLOG; n += 1)
      await broker.output?.({ stream: "in" }).publish(envelopeOf("order-1", n));
    const subscription = broker.input?.({ stream: "in" }, "shop").subscribe({ windowMax: 1 });
    await expectToPassAfterBacklog(subscription as IntakeSubscription);
  },
);

it("a marked end on SQS is passed after the backlog without sqs:GetQueueAttributes", async () => {
  const server = await startSqs();
  onTestFinished(() => server.close());
  const proxy = await startSqsProxy(String(server.client.endpoint), ({ action }) =>
    action === "GetQueueAttributes" ? awsError(403, "AccessDenied") : undefined,
  );
  onTestFinished(() => proxy.close());
  const broker = closedAfterTest(sqsBroker({ client: proxy.client }));
  for (let n = 0; n < BACKLOG; n += 1) await broker.publish("in", envelopeOf("order-1", n));
  await expectToPassAfterBacklog(broker.subscribe("in", { windowMax: 1 }));
});
