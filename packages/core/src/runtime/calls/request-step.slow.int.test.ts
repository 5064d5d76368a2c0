import { connect } from "amqplib";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { rabbitMqBroker } from "../../brokers/rabbitmq/rabbitmq-broker.ts";
import type { Envelope } from "../../envelope/envelope.ts";
import { readEnvelope } from "../../envelope/read-envelope.ts";
import { NonRetryableError } from "../../kernel/retry-errors.ts";
import { preparePreview } from "../../operations/preview/prepare-preview.ts";
import { previewHistory } from "../../operations/preview/preview-history.ts";
import { defineProject } from "../../projects/define-project.ts";
import { toBroker } from "../../projects/intake.ts";
import type { ProjectOptions } from "../../projects/project-defaults.ts";
import { defineSaga } from "../../sagas/define-saga.ts";
import { requestCommand } from "../../stores/postgres/operations/request-command.ts";
import { postgresPreviewSource } from "../../stores/postgres/preview/postgres-preview-source.ts";
import { fromPgPool } from "../../stores/postgres/sql.ts";
import { diagnoseSubject } from "../../stores/postgres/subjects/diagnose-subject.ts";
import { uniqueName } from "../../testing/fixtures/failing-services/bodies.ts";
import { isServerMissing, TEST_RABBITMQ_URL } from "../../testing/fixtures/network/test-servers.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../testing/fixtures/postgres/test-database.ts";
import {
  eventually,
  publish,
  startTestEngine,
} from "../../testing/fixtures/postgres/test-engine.ts";

const HOUR_MS = 3_600_000;
const noRabbit = await isServerMissing(TEST_RABBITMQ_URL);

let database: TestDatabase;
beforeAll(async () => {
  database = await createTestDatabase();
});
afterAll(() => database.drop());

/** A project whose saga charges, and then sleeps until its renewal. It publishes on a topic of its own. */
async function startBilling(name: string, parts: Omit<ProjectOptions, "name"> = {}) {
  const saga = defineSaga(name, { startEvent: "START" })
    .request("charge", {
      service: "payments",
      command: "charge",
      success: "charged",
      timeoutMs: HOUR_MS,
      data: () => ({ cents: 500 }),
      compensate: { command: "refund", success: "refunded" },
    })
    .sleep("renewal", { until: () => "2099-01-01" })
    .machine();
  const project = defineProject({
    name: `${name}-app`,
    machines: [{ ...saga, topic: name }],
    ...parts,
  });
  const engine = await startTestEngine(database, project);
  onTestFinished(() => engine.stop());
  const start = (subject: string) =>
    publish(database.pool, `${name}-app.commands`, `xsm.${name}.START`, subject);
  return { project, start };
}

function diagnosed(subject: string, text: string): Promise<unknown> {
  return eventually(`the diagnosis '${text}'`, async () => {
    const { diagnosis } = await diagnoseSubject(fromPgPool(database.pool), subject);
    return diagnosis?.summary.includes(text) === true;
  });
}

/**
 * A payment service that uses only a RabbitMQ client, as a service in any language would. It sends each reply twice,
 * and never replies for the subject `silent`.
 */
async function startPayments() {
  const connection = await connect(TEST_RABBITMQ_URL);
  const channel = await connection.createChannel();
  const [commands, replies] = [uniqueName(), uniqueName()];
  for (const queue of [commands, replies]) await channel.assertQueue(queue);
  const ledger = new Map<string, number>();
  const { consumerTag } = await channel.consume(
    commands,
    (message) => {
      const { type, subject, requestid, compensates, data } = JSON.parse(String(message?.content));
      if (type === "charge") ledger.set(requestid, data.cents);
      else ledger.delete(compensates);
      if (type === "charge" && subject === "silent") return;
      for (const id of [uniqueName(), uniqueName()]) {
        const reply = {
          specversion: "1.0",
          id,
          source: "payments",
          subject,
          requestid,
          type: type === "charge" ? "charged" : "refunded",
        };
        channel.sendToQueue(replies, Buffer.from(JSON.stringify(reply)));
      }
    },
    { noAck: true },
  );
  onTestFinished(async () => {
    await channel.cancel(consumerTag);
    for (const queue of [commands, replies]) await channel.deleteQueue(queue);
    await connection.close();
  });
  return { commands, replies, ledger };
}

it.skipIf(noRabbit)(
  "a saga's request step sends its command over RabbitMQ, and sends the compensating command if the reply never arrives",
  async () => {
    const { commands, replies, ledger } = await startPayments();
    const broker = rabbitMqBroker({ url: TEST_RABBITMQ_URL });
    onTestFinished(() => broker.close());
    const { project, start } = await startBilling("billing", {
      relays: [
        {
          name: "payments",
          topic: "billing",
          types: ["charge", "refund"],
          publish: toBroker(broker, { queue: commands }),
        },
      ],
      intakes: [{ broker, from: { queue: replies }, topic: "billing-app.commands" }],
    });
    const sql = fromPgPool(database.pool);
    const operator = { project: "billing-app", actor: "ann", reason: "asked for", dryRun: false };
    const openLetters = async () =>
      (await database.pool.query("SELECT id FROM sagascope.dead_letter WHERE resolved_at IS NULL"))
        .rows;

    await start("paid");
    await diagnosed("paid", "it sleeps until 2099-01-01T00:00:00.000Z");
    expect([...ledger.values()]).toEqual([500]);
    await requestCommand(sql, {
      ...operator,
      kind: "instance",
      target: { machineId: "billing", subject: "paid" },
      action: { kind: "compensate" },
    });
    await diagnosed("paid", "was cancelled with compensation");
    expect([ledger.size, await openLetters()]).toEqual([0, []]);

    const preview = await preparePreview(project, postgresPreviewSource(sql, project.name));
    const { report } = await previewHistory(preview, { periodMs: HOUR_MS });
    expect(report).toMatchObject({
      groups: [],
      steps: { total: 4, reproduced: 3 },
      notEvaluated: { operator_action: 1 },
    });

    await start("silent");
    await eventually("the charge", async () => ledger.size === 1);
    await diagnosed("silent", "it waits for a reply to charge from payments, until ");
    await database.pool.query("UPDATE sagascope.timer SET due_at = now()");
    await diagnosed("silent", "may have taken effect");
    const [{ id: letterId }] = await openLetters();
    await requestCommand(sql, { ...operator, kind: "replay", target: { letterId } });
    await eventually(
      "the dead letter to be resolved",
      async () => (await openLetters()).length === 0,
    );
    expect(ledger.size).toBe(0);
    const refunds =
      "SELECT revision FROM sagascope.event WHERE subject = 'silent' AND type = 'refund'";
    expect((await database.pool.query(refunds)).rows).toEqual([{ revision: null }]);
  },
);

it("the diagnosis of a waiting request step reports that no relay, feed or route delivers its command", async () => {
  await (await startBilling("lonely")).start("l-1");
  await diagnosed(
    "l-1",
    "lonely has stopped at step charge: it waits for a reply to charge from payments, but no relay, feed or route on topic lonely delivers the command.",
  );
});

it("the diagnosis of a waiting request step names the relay that failed to deliver its command", async () => {
  const refuse = () => Promise.reject(new Error("no such queue"));
  const relays = [
    { name: "out", topic: "refused", types: ["charge"], attemptsMax: 1, publish: refuse },
  ];
  await (await startBilling("refused", { relays })).start("r-1");
  await diagnosed("r-1", "but out could not deliver the command (no such queue)");
});

it("the diagnosis of a waiting request step reports no delivery problem if a feed consumes its command", async () => {
  const feeds = [{ name: "hook", topic: "fed", types: ["charge"], sink: async () => undefined }];
  await (await startBilling("fed", { feeds })).start("f-1");
  await diagnosed(
    "f-1",
    "fed is at step charge: it waits for a reply to charge from payments, until ",
  );
});

it("a request step passes the id from a late success reply to its compensation, and accepts a late reply to the compensation", async () => {
  const saga = defineSaga<object, { type: "charged"; chargeId: string }>("late", {
    startEvent: "START",
  })
    .request("charge", {
      service: "payments",
      command: "charge",
      success: "charged",
      timeoutMs: HOUR_MS,
      compensate: {
        command: "refund",
        success: "refunded",
        data: ({ context }) => ({ chargeId: context.results.charge?.chargeId }),
      },
    })
    .forEach("ship", {
      items: () => [1],
      invoke: () => Promise.reject(new NonRetryableError("out of stock")),
    })
    .machine();
  const commands: Envelope[] = [];
  const relay = async ({ envelope }: { envelope: string }) =>
    void commands.push(readEnvelope(envelope));
  const project = defineProject({
    name: "late-app",
    machines: [{ ...saga, topic: "late" }],
    relays: [{ name: "late-bank", topic: "late", types: ["charge", "refund"], publish: relay }],
  });
  const engine = await startTestEngine(database, project);
  onTestFinished(() => engine.stop());
  const sql = fromPgPool(database.pool);
  const operator = { project: "late-app", actor: "ann", reason: "asked for", dryRun: false };
  const sent = (count: number) =>
    eventually(`command ${count}`, async () => commands.length === count);
  const timeOut = () =>
    database.pool.query("UPDATE sagascope.timer SET due_at = now() WHERE machine_id = 'late'");
  const reply = (type: string, data = {}) => {
    const { subject, extensions } = commands.at(-1) as Envelope;
    const fields = { source: "payments", extensions: { requestid: String(extensions.requestid) } };
    return publish(database.pool, "late-app.commands", type, String(subject), data, fields);
  };

  await publish(database.pool, "late-app.commands", "xsm.late.START", "slow-refund");
  await sent(1);
  await reply("charged", { chargeId: "ch_1" });
  await sent(2);
  await timeOut();
  await diagnosed("slow-refund", "payments did not reply to 'refund' in time");
  await reply("refunded");
  await diagnosed("slow-refund", "step 'charge' is compensated");
  const target = { machineId: "late", subject: "slow-refund" };
  await requestCommand(sql, { ...operator, kind: "instance", target, action: { kind: "resume" } });
  await diagnosed("slow-refund", "Compensated: charge.");

  await publish(database.pool, "late-app.commands", "xsm.late.START", "slow-charge");
  await sent(3);
  await timeOut();
  await diagnosed("slow-charge", "may have taken effect");
  await reply("charged", { chargeId: "ch_2" });
  await diagnosed("slow-charge", "succeeded after");
  const { rows } = await database.pool.query(
    `UPDATE sagascope.dead_letter SET sealed = NULL, seal_key_id = NULL
     WHERE consumer = 'late' AND resolved_at IS NULL RETURNING id`,
  );
  await requestCommand(sql, { ...operator, kind: "replay", target: { letterId: rows[0].id } });
  await sent(4);
  expect(commands.map(({ type, data }) => [type, data])).toEqual([
    ["charge", {}],
    ["refund", { chargeId: "ch_1" }],
    ["charge", {}],
    ["refund", { chargeId: "ch_2" }],
  ]);
});
