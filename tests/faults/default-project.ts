// Orders with a deadline, and accounts that record their credits. The intake has no setting beyond its address and format.
import { env } from "node:process";
import {
  type Broker,
  decodeJson,
  defineProject,
  kafkaBroker,
  natsBroker,
  rabbitMqBroker,
  redisStreamsBroker,
  sqsBroker,
} from "@sagascope/core";
import { assign } from "xstate";
import { loadTestKafka } from "../../packages/core/src/testing/fixtures/brokers/kafka-installation.ts";

const { url, from, deadlineMs } = JSON.parse(env.TEST_DEFAULT_PROJECT ?? "");

/** What is passed beside the URL only keeps a client on the test's proxy and installation. */
const BROKERS: Readonly<Record<string, () => Broker>> = {
  "amqp:": () => rabbitMqBroker({ url }),
  "redis:": () => redisStreamsBroker({ url }),
  "nats:": () => natsBroker({ url, connection: { ignoreClusterUpdates: true } }),
  "kafka:": () => kafkaBroker({ url, client: loadTestKafka() }),
  "http:": () =>
    sqsBroker({
      client: {
        endpoint: url,
        region: "us-east-1",
        credentials: { accessKeyId: "test", secretAccessKey: "test" },
        useQueueUrlAsEndpoint: false,
      },
    }),
};

const order = {
  id: "order",
  initial: "new",
  states: {
    new: { on: { placed: "reserving" } },
    reserving: { on: { reserved: "paying" } },
    paying: { on: { paid: "paid" }, after: { [deadlineMs]: "expired" } },
    paid: { type: "final" },
    expired: { type: "final" },
  },
};

const account = { id: "account", context: { credits: [] }, on: { credited: { actions: "add" } } };
const add = assign({
  credits: ({ context, event }) => [...context.credits, Number(event.payload.number)],
});

export default defineProject({
  name: "shop",
  machines: [{ chart: order }, { chart: account, logic: { actions: { add } } }],
  routes: [
    ...["placed", "reserved", "paid"].map((type) => ({ topic: "bus", type, machine: "order" })),
    { topic: "bus", type: "credited", machine: "account" },
  ],
  intakes: [
    {
      broker: (BROKERS[new URL(url).protocol] as () => Broker)(),
      from,
      topic: "bus",
      decode: decodeJson({ typeFrom: "/type", subjectFrom: "/subject" }),
    },
  ],
});
