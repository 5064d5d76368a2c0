import { jetstream, jetstreamManager } from "@nats-io/jetstream";
import { connect, headers } from "@nats-io/transport-node";
import type { FailingService } from "../../brokers/dead-letter-queue.contract.ts";
import { natsDeadLetters } from "../../brokers/nats/nats-dead-letters.ts";
import { eventually } from "../eventually.ts";
import { TEST_NATS_URL as url } from "../test-servers.ts";
import { ALL_BODIES, uniqueName } from "./bodies.ts";

/** A JetStream consumer that exhausts its one delivery, or terminates, in turn; a second stream captures the advisories. */
export async function startNatsService(): Promise<FailingService> {
  const connection = await connect({ servers: url });
  const [client, manager] = [jetstream(connection), await jetstreamManager(connection)];
  const stream = uniqueName();
  const [origin, advisories] = [`${stream}.orders`, `${stream}-advisories`];
  await manager.streams.add({ name: stream, subjects: [origin], storage: "memory" });
  await manager.streams.add({
    name: advisories,
    storage: "memory",
    subjects: ["MAX_DELIVERIES", "MSG_TERMINATED"].map(
      (kind) => `$JS.EVENT.ADVISORY.CONSUMER.${kind}.${stream}.*`,
    ),
  });
  await manager.consumers.add(stream, {
    ...{ durable_name: "billing", ack_policy: "explicit", max_deliver: 1 },
  });
  const consumer = await client.consumers.get(stream, "billing");
  let failures = 0;
  return {
    origin,
    bodies: ALL_BODIES,
    adapter: natsDeadLetters({ url, stream: advisories }),
    missing: natsDeadLetters({ url, stream: `${advisories}-none` }),
    async publish(body) {
      const sent = headers();
      sent.set("tenant", "acme");
      await client.publish(origin, body, { headers: sent, msgID: uniqueName() });
    },
    async consume(outcome) {
      const message = await eventually(
        "a message",
        async () => (await consumer.next({ expires: 1_000 })) ?? undefined,
      );
      if (outcome === "succeed") await message.ackAck();
      else if (failures++ === 1) message.term();
      else {
        message.nak();
        // The server notices an exhausted message only when it is asked for the next one.
        await consumer.next({ expires: 1_000 });
      }
      return { body: Buffer.from(message.data), tenant: message.headers?.get("tenant") };
    },
    async close() {
      for (const name of [stream, advisories]) await manager.streams.delete(name);
      await connection.close();
    },
  };
}
