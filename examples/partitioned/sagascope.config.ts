import { defineProject, encodeEnvelope, readEnvelope } from "sagascope";
import { natsBroker, toBroker } from "sagascope/brokers";
import { account, closing } from "./machines.ts";

/**
 * The number of partitions; must match nats.conf. An intake has one message in flight at a time, so each database reads
 * several partitions.
 */
const PARTITIONS = 16;

const { NATS_URL = "nats://127.0.0.1:4222", CLOSING_CRON = "0 0 * * *" } = process.env;
const { DEPLOYMENT = "" } = process.env;
const [, index = 0, count = 0] = /^(\d+)\/(\d+)$/.exec(DEPLOYMENT)?.map(Number) ?? [];
if (index < 1 || index > count || count > PARTITIONS)
  throw new Error(`set DEPLOYMENT to this database's number and the total, such as 1/2`);
const partitions = [...Array(PARTITIONS).keys()].filter((one) => one % count === index - 1);

const broker = natsBroker({ url: NATS_URL });
const toOwner = toBroker(broker, { stream: "accounts", subject: "accounts.{subject}" });

export default defineProject({
  name: "bank",
  topics: ["commands", { name: "events", onUnknown: "ignore" }],
  machines: [account, closing],
  intakes: partitions.map((partition) => ({
    broker,
    from: { stream: "accounts", subject: `accounts.${partition}.*`, startAt: "earliest" },
    topic: "commands",
  })),
  // All routes are on "commands", so machines consume only events that came through the broker. A route on "events"
  // would start an instance in the wrong database.
  routes: [
    { topic: "commands", type: "account.deposit", machine: "account", event: "DEPOSIT" },
    { topic: "commands", type: "account.credit", machine: "account", event: "DEPOSIT" },
    { topic: "commands", type: "account.transfer", machine: "account", event: "TRANSFER" },
    { topic: "commands", type: "day.ended", machine: "closing", event: "CLOSE" },
  ],
  // Every database publishes each occurrence of the schedule, with the same id and subject. The database that owns the
  // subject handles the first copy and ignores the duplicates.
  schedules: [
    { name: "closing", cron: CLOSING_CRON, topic: "events", type: "day.ended", missed: "all" },
  ],
  relays: [
    { name: "closings", topic: "events", types: ["day.ended"], publish: toOwner },
    {
      name: "credits",
      topic: "events",
      types: ["account.credit"],
      // The payee becomes the subject. The id is unchanged, so a credit that is sent twice is applied once.
      publish: (delivery) => {
        const credit = readEnvelope(delivery.envelope);
        const { to } = credit.data as { to: string };
        return toOwner({ ...delivery, envelope: encodeEnvelope({ ...credit, subject: to }) });
      },
    },
  ],
});
