import { afterAll, beforeAll, describe, it } from "vitest";
import type { DeadLetterAdapter } from "../../brokers/dead-letter-queue.ts";
import { failingServices } from "../../testing/fixtures/failing-services/failing-services.ts";
import { closing, opsProject } from "../../testing/fixtures/failing-services/ops-project.ts";
import { startRabbitService } from "../../testing/fixtures/failing-services/rabbitmq-service.ts";
import { isServerMissing, TEST_RABBITMQ_URL } from "../../testing/fixtures/network/test-servers.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../testing/fixtures/postgres/test-database.ts";

let database: TestDatabase;
beforeAll(async () => {
  database = await createTestDatabase();
});
afterAll(() => database.drop());

const ORDER_43 = [{ op: "replace", path: "/body/orderId", value: 43 }] as const;

for (const [name, isMissing, start] of await failingServices(() => database)) {
  it.skipIf(isMissing)(
    `${name}: an edited replay delivers the edited body, and reopens the dead letter if the consumer fails again`,
    async (context) => {
      const { expect } = context;
      const service = await closing(context, start());
      const ops = opsProject(database, context);
      await service.publish(Buffer.from('{"orderId":42,"password":"hunter22"}'));
      await service.consume("fail");
      await ops.start({ adapter: service.adapter });
      const [{ id }] = await ops.letters(1);

      const report = await ops.act(id, false, "replay", ORDER_43);
      expect(report).toMatchObject({
        refusals: [],
        edit: { changes: [{ before: 42, after: 43 }] },
      });
      const { body } = await service.consume("fail");
      expect(body.toString()).toBe('{"orderId":43,"password":"hunter22"}');
      expect(await ops.letters(1, 2)).toMatchObject([{ id, resolved_at: null }]);
      const { rows } = await database.pool.query(
        "SELECT detail FROM sagascope.audit_entry WHERE target = $1 AND outcome = 'processed'",
        [`dead letter ${id}`],
      );
      expect(rows).toMatchObject([{ detail: { edit: report.edit } }]);
    },
  );
}

describe.skipIf(await isServerMissing(TEST_RABBITMQ_URL))(
  "a configured RabbitMQ dead-letter source",
  () => {
    it("uses replayFallback only if a message's original queue is unknown, and warns when replayTo overrides the original queue", async (context) => {
      const { expect } = context;
      const service = await closing(context, startRabbitService());
      const { adapter, channel, dlq, origin } = service;
      const other = await service.declare("other", {
        deadLetterExchange: "",
        deadLetterRoutingKey: dlq,
      });
      const ops = opsProject(database, context);
      await service.publish(Buffer.from('{"id":"known"}'));
      await service.consume("fail");
      channel.sendToQueue(dlq, Buffer.from('{"id":"unknown"}'));
      const redirecting = await ops.start({ adapter, subjectFrom: "/id", replayTo: other });
      const letters = await ops.letters(2);
      const idOf = (subject: string) => letters.find((row) => row.subject === subject).id;
      expect((await ops.act(idOf("known"), true)).warnings).toContainEqual(
        expect.stringContaining(`it failed in '${origin}', but 'replayTo' sends it to '${other}'`),
      );
      await redirecting.stop();

      await ops.start({ adapter, replayFallback: other, allowedDestinations: [origin] });
      await ops.act(idOf("known"));
      expect((await service.consume("succeed")).body.toString()).toContain('"known"');
      await ops.act(idOf("unknown"), false, "replay", undefined, true); // its routing key is unknown too
      const fallen = await service.next(other);
      expect(fallen.content.toString()).toContain('"unknown"');
      channel.reject(fallen, false);
      expect(await ops.letters(2, 3)).toContainEqual(
        expect.objectContaining({ id: idOf("unknown"), occurrences: 2, resolved_at: null }),
      );
    });

    it("reads failure details from custom headers, even for a message imported before those headers were configured", async (context) => {
      const { expect } = context;
      const service = await closing(context, startRabbitService());
      const { adapter, channel, dlq, origin } = service;
      const ops = opsProject(database, context);
      const headers = { From: origin, Why: "no", "X-Retries": 3, trace: "t", tenant: "acme" };
      channel.sendToQueue(dlq, Buffer.from("not JSON"), { headers });
      const plain = await ops.start({ adapter });
      const [{ id }] = await ops.letters(1);
      await plain.stop();

      await ops.start({
        adapter,
        destinationFrom: { header: "from" },
        errorFrom: { header: "why" },
        dropHeaders: ["x-retr*"],
      });
      const report = await ops.act(
        id,
        false,
        "replay",
        [{ op: "remove", path: "/headers/trace" }],
        true,
      );
      expect(report.delivery?.removedHeaders.toSorted()).toEqual(["Why", "X-Retries", "trace"]);
      const sent = await service.next(origin);
      expect(sent.content.toString()).toBe("not JSON");
      expect(sent.properties.headers).toEqual({
        From: origin,
        tenant: "acme",
        "sagascope-replay": expect.any(String),
      });
      channel.reject(sent, false);
      expect(await ops.letters(1, 2)).toMatchObject([{ id, errors: [{ name: "Rejected" }] }]);
    });

    it("refuses an edited replay if the adapter cannot send edited bodies", async (context) => {
      const service = await closing(context, startRabbitService());
      const body = Buffer.from('{"orderId":42}');
      const adapter: DeadLetterAdapter = (consumer) => {
        const queue = service.adapter(consumer);
        const planReplay: typeof queue.planReplay = (message, to, marker) =>
          queue.planReplay({ ...message, body }, to, marker);
        return { ...queue, planReplay };
      };
      const ops = opsProject(database, context);
      await service.publish(body);
      await service.consume("fail");
      await ops.start({ adapter });
      const [{ id }] = await ops.letters(1);
      const { refusals } = await ops.act(id, false, "replay", ORDER_43);
      context
        .expect(refusals)
        .toEqual(["rabbitmq cannot replay an edited body: replay the body unchanged"]);
      context
        .expect(await service.channel.checkQueue(service.origin))
        .toMatchObject({ messageCount: 0 });
    });
  },
);
