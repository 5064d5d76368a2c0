// Orders whose events come from a broker, with a deadline.
import { env } from "node:process";
import { defineProject, rabbitMqBroker, redisStreamsBroker } from "@sagascope/core";

const { url, from, deadlineMs } = JSON.parse(env.TEST_BACKLOG ?? "");
const broker = url.startsWith("amqp")
  ? rabbitMqBroker({ url, shards: 2 })
  : redisStreamsBroker({ url, shards: 2 });

const chart = {
  id: "order",
  initial: "new",
  states: {
    new: { on: { placed: "open" } },
    open: { on: { scanned: {}, delivered: "delivered" }, after: { [deadlineMs]: "late" } },
    delivered: { type: "final" },
    late: { type: "final" },
  },
};

export default defineProject({
  name: "shop",
  topics: ["parcels", "events"],
  machines: [{ chart }],
  routes: ["placed", "scanned", "delivered"].map((type) => ({
    topic: "parcels",
    type,
    machine: "order",
  })),
  intakes: [{ broker, from, topic: "parcels" }],
});
