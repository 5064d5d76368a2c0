import { setTimeout as sleep } from "node:timers/promises";
import { expect, it, onTestFinished } from "vitest";
import { envelopeOf, numberOf, takeOne } from "../../testing/contracts/brokers/contract-bench.ts";
import {
  isKafkaMissing,
  KAFKA_VERSION,
  loadTestKafka,
} from "../../testing/fixtures/brokers/kafka-installation.ts";
import { field, sendKafkaRequest } from "../../testing/fixtures/brokers/kafka-requests.ts";
import { type OwnKafka, startOwnKafka } from "../../testing/fixtures/brokers/own-kafka.ts";
import { type TestKafka, testKafka } from "../../testing/fixtures/brokers/test-kafka.ts";
import { closedAfterTest } from "../../testing/fixtures/closed-after-test.ts";
import { eventually } from "../../testing/fixtures/eventually.ts";
import { skipReason } from "../../testing/fixtures/skip-reason.ts";
import { sized } from "../../testing/fixtures/soak.ts";
import type { Broker } from "../broker.ts";
import { kafkaBroker } from "./kafka-broker.ts";
import { kafkaDeadLetters } from "./kafka-dead-letters.ts";

const VERSIONS = sized([KAFKA_VERSION], [KAFKA_VERSION, "3.9.1"]);
const ROUNDS = sized(1, 5);
const TOPIC = "orders";
const SUBJECTS = Array.from({ length: 12 }, (_, n) => `order-${n}`);
const PUBLISH_INTERVAL_MS = 250;
/** How far a subject may run ahead of a consumer, so that a busy machine builds no backlog. */
const AHEAD_MAX = 10;
const WAIT_MS = 120_000;
const FIND_COORDINATOR = [10, 0] as const;
/** The controller notices a dead node within seconds. */
const QUICK_FAILOVER = { "broker.heartbeat.interval.ms": 500, "broker.session.timeout.ms": 3_000 };

/** The numbers of each subject, in the order of their first occurrence. */
type Numbers = ReadonlyMap<string, Set<number>>;

for (const version of VERSIONS) {
  const isMissing = isKafkaMissing(version);
  it.skipIf(isMissing)(
    `three Kafka ${version} nodes keep every confirmed event in order through crashes, restarts and the loss of the URL's node${skipReason(isMissing, `Kafka: npm run kafka -- ${version}`)} [ORD-03]`,
    { timeout: ROUNDS * 900_000 },
    async () => {
      const cluster = await startOwnKafka({ nodes: 3, version, settings: QUICK_FAILOVER });
      onTestFinished(cluster.stop);
      const kafka = testKafka(cluster);
      const options = { url: kafka.url, client: loadTestKafka(), partitions: 6, leaseMs: 6_000 };
      const publisher = closedAfterTest(kafkaBroker(options));
      const protocols = version < "4" ? (["classic"] as const) : (["classic", "consumer"] as const);
      const consumers = protocols.map((groupProtocol) =>
        closedAfterTest(kafkaBroker({ ...options, groupProtocol, group: groupProtocol })),
      );
      const source = closedAfterTest(
        kafkaDeadLetters({ ...options, topic: TOPIC })(`classic.${TOPIC}`),
      );
      const load = startLoad(publisher, consumers, source.inspect);
      onTestFinished(load.stop);
      await load.progress("the start");

      for (let round = 0; round < ROUNDS; round += 1) await injectFaults(cluster, kafka, load);
      await cluster.kill(0);
      await load.progress("the loss of the URL's node");
      // These open new clients, which the URL no longer leads to the cluster.
      await kafka.admin(
        "createTopic",
        { topic: "later", num_partitions: 1, replication_factor: 2 },
        WAIT_MS,
      );
      await publishUntilConfirmed(publisher, "later", "order-1", 0);
      expect((await takeOne(publisher, "later")).envelope.subject).toBe("order-1");

      await load.stop();
      const stored = noNumbers();
      for (const { key, value } of await kafka.read(TOPIC))
        stored.get(String(key))?.add(JSON.parse(String(value)).data.n);
      expect(listed(stored)).toEqual(listed(load.confirmed));
      await load.consumed("the end");
      for (const seen of load.seen) expect(listed(seen)).toEqual(listed(load.confirmed));
    },
  );
}

async function injectFaults(cluster: OwnKafka, kafka: TestKafka, load: Load): Promise<void> {
  const rejoin = async (...nodes: readonly number[]) => {
    await Promise.all(nodes.map((node) => cluster.start(node)));
    await untilInSync(kafka);
  };
  const crash = async (role: string, node: number) => {
    await cluster.kill(node);
    await load.progress(`the ${role}'s crash`);
    await rejoin(node);
  };
  await untilInSync(kafka);
  await crash("leader", await eventually("a leader", () => leaderOf(kafka), WAIT_MS));
  await crash(
    "coordinator",
    await eventually("a coordinator", () => coordinatorOf(kafka), WAIT_MS),
  );

  await Promise.all([cluster.kill(0), cluster.kill(1)]);
  await eventually("an outage", async () => load.isPublisherDown(), WAIT_MS);
  await rejoin(0, 1);
  await load.progress("the crash of two nodes");

  const nodes = [...cluster.nodes.keys()];
  for (const node of sized(nodes.slice(-1), nodes)) {
    await cluster.kill(node, "SIGTERM");
    await rejoin(node);
  }
  await load.progress("the rolling restart");
}

type Load = ReturnType<typeof startLoad>;

/** Publish each subject's numbers in order, consume them with every consumer, and keep asking for a group's lag. */
function startLoad(
  publisher: Broker,
  consumers: readonly Broker[],
  inspect: () => Promise<unknown>,
) {
  const confirmed = noNumbers();
  let isStopped = false;
  const seen = consumers.map((consumer) => {
    const numbers = noNumbers();
    void (async () => {
      for await (const delivery of consumer.subscribe(TOPIC)) {
        numbers.get(delivery.envelope.subject ?? "")?.add(numberOf(delivery));
        void delivery.ack().catch(() => undefined); // a failed ack only causes a duplicate
      }
    })();
    return numbers;
  });
  const publishing = [...confirmed].map(async ([subject, numbers]) => {
    for (let n = 0; !isStopped; n += 1) {
      await publishUntilConfirmed(publisher, TOPIC, subject, n);
      numbers.add(n);
      const isFarAhead = () => seen.some((one) => n - (one.get(subject)?.size ?? 0) > AHEAD_MAX);
      do await sleep(PUBLISH_INTERVAL_MS);
      while (isFarAhead() && !isStopped);
    }
  });
  const inspecting = (async () => {
    while (!isStopped) await Promise.all([inspect().catch(() => undefined), sleep(500)]);
  })();
  const ended = Promise.all([...publishing, inspecting]);
  /** Wait until every consumer has seen each subject's latest confirmed number, or the one `ahead` of it. */
  const untilSeen = async (what: string, ahead: number) => {
    const due = [...confirmed].map(([subject, { size }]) => [subject, size - 1 + ahead] as const);
    const hasSeen = (numbers: Numbers) => due.every(([subject, n]) => numbers.get(subject)?.has(n));
    const waiting = eventually(
      `consumers to catch up after ${what}`,
      async () => seen.every(hasSeen),
      WAIT_MS,
    );
    await Promise.race([waiting, ended.then(() => waiting)]);
  };
  return {
    confirmed,
    seen,
    isPublisherDown: () => !publisher.health().healthy,
    progress: (what: string) => untilSeen(what, 2), // the next number may have been stored already
    consumed: (what: string) => untilSeen(what, 0),
    async stop() {
      isStopped = true;
      await ended;
    },
  };
}

/** Retry through outages, as a relay does. No failure may be blamed on the event. */
async function publishUntilConfirmed(
  broker: Broker,
  topic: string,
  subject: string,
  n: number,
): Promise<void> {
  const envelope = envelopeOf(subject, n);
  const attempt = () =>
    broker.publish(topic, envelope).then(
      () => true,
      (error: unknown) => {
        expect(error).toMatchObject({ fault: "infrastructure" });
        return sleep(PUBLISH_INTERVAL_MS, false);
      },
    );
  await eventually("a publish", attempt, 2 * WAIT_MS);
}

async function untilInSync(kafka: TestKafka): Promise<void> {
  const isInSync = async (topic: string) => {
    const partitions = await kafka.partitionsOf(topic);
    return partitions.length > 0 && partitions.every(({ isrs }) => isrs.length === 3);
  };
  const check = async () =>
    ((await isInSync(TOPIC)) && (await isInSync("__consumer_offsets"))) || sleep(250, false);
  await eventually("all replicas to be in sync", check, WAIT_MS);
}

async function leaderOf(kafka: TestKafka): Promise<number | undefined> {
  return (await kafka.partitionsOf(TOPIC)).find(({ leader }) => leader >= 0)?.leader;
}

async function coordinatorOf({ ports }: TestKafka): Promise<number | undefined> {
  const response = await sendKafkaRequest(ports.open, FIND_COORDINATOR, [
    field.string(`classic.${TOPIC}`),
  ]);
  return response.readInt16BE() === 0 ? response.readInt32BE(2) : undefined;
}

function noNumbers(): Numbers {
  return new Map(SUBJECTS.map((subject) => [subject, new Set()]));
}

function listed(numbers: Numbers): Record<string, readonly number[]> {
  return Object.fromEntries([...numbers].map(([subject, set]) => [subject, [...set]]));
}
