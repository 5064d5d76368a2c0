import { createRequire } from "node:module";
import { env } from "node:process";
import { defineProject, kafkaBroker, type Project, sagaBuilder, toBroker } from "@sagascope/core";

const {
  TEST_KAFKA_URL = "",
  TEST_KAFKA_CLIENT = "",
  TEST_TOPIC = "",
  TEST_SERVICES_URL = "",
} = env;
/** Longer than any test, so that only a lost command or reply can leave a saga unfinished. */
const TIMEOUT_MS = 3_600_000;

interface Order {
  readonly order: string;
  readonly isRefused: boolean;
}

interface Call {
  readonly context: { readonly input: Order };
  readonly idempotencyKey: string;
  readonly stepIdempotencyKey?: string;
}

const callBank =
  (step: string) =>
  async ({ context, idempotencyKey: key, stepIdempotencyKey: undoes }: Call): Promise<null> => {
    const body = JSON.stringify({ order: context.input.order, step, key, undoes });
    await (await fetch(TEST_SERVICES_URL, { method: "POST", body })).text();
    return null;
  };

const payment = sagaBuilder<Order>("payment")
  .request("charge", {
    service: "bank",
    command: "bank.charge",
    data: ({ context }) => ({ order: context.input.order }),
    success: "bank.charged",
    failure: "bank.declined",
    timeoutMs: TIMEOUT_MS,
    compensate: { command: "bank.refund", success: "bank.refunded" },
  })
  .machine();

const order = sagaBuilder<Order>("order", { unrecognizedErrors: "assume-no-effect" })
  .step("reserve", { invoke: callBank("reserve"), compensate: callBank("reserve") })
  .step("pay", { invoke: payment, input: ({ context }) => context.input })
  .step("ship", {
    invoke: (call) =>
      call.context.input.isRefused
        ? Promise.reject(Object.assign(new Error("out of stock"), { status: 409 }))
        : callBank("ship")(call),
  })
  .machine();

const client = createRequire(import.meta.url)(TEST_KAFKA_CLIENT);
const broker = kafkaBroker({ url: TEST_KAFKA_URL, client, leaseMs: 6_000 });

/** Orders whose child saga charges a bank over Kafka. Starts and replies arrive on `TEST_TOPIC`. */
const project: Project = defineProject({
  name: "shop",
  topics: ["shop.commands", { name: "events", onUnknown: "ignore" }],
  machines: [order, payment],
  intakes: [{ broker, from: { topic: TEST_TOPIC, startAt: "earliest" }, topic: "shop.commands" }],
  relays: [
    {
      name: "bank",
      topic: "events",
      types: ["bank.charge", "bank.refund"],
      publish: toBroker(broker, { topic: `${TEST_TOPIC}.bank` }),
    },
  ],
});

export default project;
