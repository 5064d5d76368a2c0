import { randomUUID } from "node:crypto";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { defineProject } from "@sagascope/core";
import { createTestDatabase, eventually, startTestEngine } from "@sagascope/core/internal/testing";
import { describe, expect, it, onTestFinished } from "vitest";
import { addNatsStream } from "../../../../packages/core/src/testing/fixtures/brokers/nats-stream.ts";
import { startRabbitService } from "../../../../packages/core/src/testing/fixtures/failing-services/rabbitmq-service.ts";
import { rabbitTopology } from "../../../../packages/core/src/testing/fixtures/failing-services/rabbitmq-topology.ts";
import {
  isServerMissing,
  TEST_NATS_URL,
  TEST_RABBITMQ_URL as url,
} from "../../../../packages/core/src/testing/fixtures/network/test-servers.ts";
import { checkBrokers } from "../services/doctor/check-brokers.ts";
import { startProcess } from "../services/processes/start-process.ts";
import { ANNOUNCE_DRAINS_VARIABLE } from "../services/up/drain-notice.ts";
import { createSealKeys } from "../services/up/seal-keys.ts";
import { runHere } from "./testing/run-here.ts";

const CORE = new URL("../../../../packages/core/src/index.ts", import.meta.url).href;
const CLI = path.join(import.meta.dirname, "../../bin/sagascope.mjs");
const LIMITS = { loadMs: 60_000, answerMs: 30_000 };

async function serviceWithTwoFailures() {
  const service = await startRabbitService();
  onTestFinished(() => service.close());
  for (const body of service.bodies.slice(0, 2)) {
    await service.publish(body);
    await service.consume("fail");
  }
  const waiting = async () => (await service.channel.checkQueue(service.dlq)).messageCount;
  await eventually("two dead letters", async () => (await waiting()) === 2);
  return { ...service, waiting };
}

/** Doctor's findings for a project with one broker, omitting the first, which is about the broker itself. */
async function doctor(project: string): Promise<readonly string[]> {
  const findings = await checkBrokers(projectFile(project), LIMITS);
  return findings.slice(1).map(({ state, found }) => `${state}: ${found}`);
}

function projectFile(project: string): string {
  const folder = mkdtempSync(path.join(os.tmpdir(), "sagascope-sources-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = path.join(folder, "project.mjs");
  writeFileSync(file, project);
  return file;
}

it.skipIf(await isServerMissing(TEST_NATS_URL))(
  "doctor reports a NATS topic whose subjects overlap an existing stream",
  async () => {
    const name = `test-${randomUUID()}`;
    onTestFinished(await addNatsStream(name, `${name}.>`));
    expect(
      await doctor(`import { defineProject, natsBroker } from ${JSON.stringify(CORE)};
      const broker = natsBroker(${JSON.stringify({ url: TEST_NATS_URL, prefix: name })});
      export default defineProject({ name: "ops", topics: ["in"], intakes: [{ broker, from: "orders", topic: "in" }] });`),
    ).toEqual([
      `problem: topic 'orders' needs the subjects '${name}.orders.*', which overlap those of stream '${name}': change the topic or the broker's prefix`,
    ]);
  },
);

describe.skipIf(await isServerMissing(url))("with a RabbitMQ dead-letter queue", () => {
  it("doctor warns that importing removes messages, finds missing queues and name clashes, and consumes nothing", async () => {
    const { dlq, origin, waiting } = await serviceWithTwoFailures();
    const findings = await doctor(
      `import { defineProject, rabbitMqBroker } from ${JSON.stringify(CORE)};
      const url = ${JSON.stringify(url)}, broker = rabbitMqBroker({ url });
      export default defineProject({
        name: "ops",
        topics: ["in"],
        deadLetterSources: [{ name: "billing", url, queue: "${dlq}" }, { name: "typo", url, queue: "${dlq}x" },
          { name: "loop", url, queue: "${origin}", replayTo: "${origin}" }],
        intakes: [{ broker, from: "${origin}", topic: "in" }, { broker, from: { queue: "${origin}x" }, topic: "in" }],
      });`,
    );
    expect(findings).toEqual([
      `ok: rabbitmq '${dlq}' exists with 2 messages; importing removes messages from the queue; permissions were checked`,
      `problem: rabbitmq: queue '${dlq}x' does not exist`,
      `problem: replayTo '${origin}' is the dead-letter queue of source 'loop', so a replay would be imported again`,
      `warning: uses its own 'sagascope.${origin}.0', not the existing queue '${origin}'`,
      `problem: rabbitmq: queue '${origin}x' does not exist`,
    ]);
    expect(await waiting()).toBe(2);
  });

  it("doctor reports the queue's other consumers and missing permissions, and detects a renamed source, as does project check", async () => {
    const database = await createTestDatabase();
    onTestFinished(() => database.drop());
    const { dlq: queue, origin, channel } = await serviceWithTwoFailures();
    const deadLetterSources = [{ name: "billing", url, queue }];
    const engine = await startTestEngine(
      database,
      defineProject({ name: "ops", deadLetterSources }),
    );
    onTestFinished(() => engine.stop(0));
    await eventually("the import and its report", async () => {
      const { rowCount } = await database.pool.query(
        "SELECT FROM sagascope.dead_letter, sagascope.letter_source WHERE read_at IS NOT NULL",
      );
      return rowCount === 2;
    });
    const fileOf = (name: string) =>
      projectFile(`import { defineProject, rabbitMqDeadLetters } from ${JSON.stringify(CORE)};
      const adapter = (...given) => ({
        ...rabbitMqDeadLetters(${JSON.stringify({ url, queue })})(...given),
        checkPermissions: async (destinations) => ["may not replay to " + destinations],
      });
      export default defineProject({ name: "ops", deadLetterSources: [
        { name: "${name}", adapter, allowedDestinations: ["audit", "${origin.slice(0, 8)}*"] }] });`);
    const warnings = async (name: string) =>
      (await checkBrokers(fileOf(name), LIMITS, database.url))
        .filter(({ state }) => state !== "ok")
        .map(({ what, found }) => `${what} ${found}`);

    const denied = `dead-letter source 'billing' may not replay to audit,${origin}`;
    expect(await warnings("billing")).toEqual([denied]);
    await channel.consume(queue, () => undefined);
    expect(await warnings("billing")).toEqual([
      expect.stringContaining("has 1 other consumer;"),
      denied,
    ]);

    const renamed = "source 'billing' is no longer declared, so its 2 open dead letters";
    expect(await warnings("invoices")).toContainEqual(expect.stringContaining(renamed));
    const check = ["project", "check", "--project", fileOf("invoices")];
    expect(await runHere({ DATABASE_URL: database.url }, check)).toMatchObject({
      code: 0,
      stderr: expect.stringContaining(renamed),
    });
  });

  it("a worker started by 'sagascope dev' imports nothing until the user answers its prompt, and pauses a source that the user declines", async () => {
    const database = await createTestDatabase();
    onTestFinished(() => database.drop());
    const { dlq: queue, waiting } = await serviceWithTwoFailures();
    const file = projectFile(`import { defineProject } from ${JSON.stringify(CORE)};
      export default defineProject(${JSON.stringify({ name: "ops", deadLetterSources: [{ name: "billing", url, queue }] })});`);
    const requests: unknown[] = [];
    const worker = startProcess({
      args: [CLI, "worker", "--project", file],
      cwd: path.dirname(file),
      env: {
        DATABASE_URL: database.url,
        SAGASCOPE_SEAL_KEYS: createSealKeys(),
        [ANNOUNCE_DRAINS_VARIABLE]: "1",
      },
      onLine: () => undefined,
      async onMessage(request) {
        requests.push(request);
        return { paused: ["billing"] };
      },
    });
    onTestFinished(() => worker.stop());
    await eventually(
      "a paused source",
      async () =>
        await runHere({ DATABASE_URL: database.url }, ["workers", "list"]).then(({ stdout }) =>
          /billing +ops +paused +2/.test(stdout),
        ),
    );
    expect(requests).toContainEqual({
      drains: [
        {
          source: "billing",
          place: `rabbitmq '${queue}' on ${new URL(url).host}`,
          effect: expect.any(String),
        },
      ],
    });
    expect(await waiting()).toBe(2);
  });

  it("doctor and 'sagascope up' report the queue created by the 'copy' option, even after that option is removed", async () => {
    const database = await createTestDatabase();
    onTestFinished(() => database.drop());
    const rabbit = await rabbitTopology();
    onTestFinished(() => rabbit.close());
    const exchange = await rabbit.exchange("dlx", "fanout");
    const queue = await rabbit.queue("dlq", {}, [exchange, ""]);
    const name = `test-${randomUUID()}`;
    const copyQueue = rabbit.own(`sagascope.${name}.billing.copy`);
    const fileOf = (settings: object) =>
      projectFile(`import { defineProject } from ${JSON.stringify(CORE)};
      export default defineProject(${JSON.stringify({ name, deadLetterSources: [{ name: "billing", url, queue, ...settings }] })});`);
    const [copying, draining] = [fileOf({ copy: { exchange } }), fileOf({})];
    const keys = createSealKeys();
    const runUntil = async (file: string, kind: string, sealKeys = keys) => {
      const [messages, lines]: [object[], string[]] = [[], []];
      const worker = startProcess({
        args: [CLI, "worker", "--project", file],
        cwd: path.dirname(file),
        env: {
          DATABASE_URL: database.url,
          SAGASCOPE_SEAL_KEYS: sealKeys,
          [ANNOUNCE_DRAINS_VARIABLE]: "1",
        },
        onLine: (line) => lines.push(line),
        async onMessage(message) {
          messages.push(message as object);
          return "drains" in (message as object) ? { paused: [] } : undefined;
        },
      });
      onTestFinished(() => worker.stop());
      await eventually(`a ${kind}`, async () => messages.some((message) => kind in message));
      return { messages, lines, stop: worker.stop };
    };
    const fail = async (depth: number) => {
      rabbit.channel.publish(exchange, "", Buffer.from(`{"n":${depth}}`));
      await eventually("the failure", async () => (await rabbit.depth(queue)) === depth);
    };

    await fail(1);
    const first = await runUntil(copying, "notice");
    expect(first.messages).toEqual([
      { notice: expect.stringContaining(`durable queue '${copyQueue}'`) },
    ]);
    await eventually("the import", async () => {
      const { rowCount } = await database.pool.query(
        "SELECT FROM sagascope.letter_source WHERE read_at IS NOT NULL",
      );
      return rowCount === 1;
    });
    await first.stop();
    await fail(2);
    await eventually("the copy", async () => (await rabbit.depth(copyQueue)) === 1);
    expect((await checkBrokers(copying, LIMITS)).at(-1)?.found).toContain(
      `'${queue}' exists with 2 messages, and its copy queue has 1 message to import`,
    );

    const command = new RegExp(`rabbitmqctl delete_queue -p \\S+ ${copyQueue}`);
    expect((await checkBrokers(draining, LIMITS)).at(-1)).toMatchObject({
      state: "warning",
      mend: expect.stringMatching(command),
    });
    const second = await runUntil(draining, "notice");
    expect(second.messages).toContainEqual({ notice: expect.stringMatching(command) });
    await eventually("the log", async () => second.lines.some((line) => command.test(line)));
    await eventually(
      "a sealed message",
      async () => (await database.pool.query("SELECT FROM sagascope.dead_letter")).rowCount === 2,
    );
    await second.stop();

    // With the wrong seal key, the worker refuses to start before it asks to drain the queue. Otherwise the prompt
    // would advise the user to back up the wrong key.
    expect((await runUntil(draining, "refusal", createSealKeys())).messages).toEqual([
      { refusal: expect.stringContaining("the seal key does not match") },
    ]);
  });

  it("dlq replay shows how the message is delivered, and dlq put-back returns all messages of a source to their queue", async () => {
    const database = await createTestDatabase();
    onTestFinished(() => database.drop());
    const { dlq: queue, origin, waiting } = await serviceWithTwoFailures();
    const start = async (paused: boolean) => {
      const deadLetterSources = [{ name: "billing", url, queue, paused }];
      const engine = await startTestEngine(
        database,
        defineProject({ name: "ops", deadLetterSources }),
      );
      onTestFinished(() => engine.stop(0));
      return engine;
    };
    const dlq = (...args: string[]) => runHere({ DATABASE_URL: database.url }, ["dlq", ...args]);
    const importing = await start(false);
    const { dead_letters: letters } = await eventually("the import", async () => {
      const listed = JSON.parse((await dlq("list", "--machine", "billing", "--json")).stdout);
      return listed.count === 2 && listed;
    });
    const { stdout } = await dlq("replay", letters[0].id);
    for (const text of [`queue '${origin}'`, "cannot be predicted", '"password":"***"'])
      expect(stdout).toContain(text);
    const edit = (path: string) =>
      dlq("replay", letters[0].id, "--edit", JSON.stringify([{ op: "add", path, value: 1 }]));
    expect((await edit("/data/added")).stderr).toContain("at or below /body or /headers");
    expect((await edit("/body/added")).stdout).toContain('"added":1');
    expect(await dlq("put-back", "--source", "biling")).toMatchObject({
      code: 2,
      stderr: expect.stringContaining("is named 'biling'; known sources: billing"),
    });
    const putBack = ["put-back", "--source", "billing"];
    expect(await dlq(...putBack)).toMatchObject({
      code: 2,
      stderr: expect.stringContaining("paused"),
    });
    await importing.stop();

    await start(true);
    expect((await dlq(...putBack)).stdout).toBe("would put back 2 dead letters");
    expect(await waiting()).toBe(0);
    expect((await dlq(...putBack, "--no-dry-run", "--yes", "--reason", "undo")).stdout).toBe(
      "put back 2 dead letters",
    );
    expect(await waiting()).toBe(2);
    expect(await dlq(...putBack)).toMatchObject({
      code: 0,
      stdout: "no open dead letters have the source 'billing'",
    });
  });

  it("dlq put-back names a message whose headers are too large, also in its dry run, and returns the others", async () => {
    const database = await createTestDatabase();
    onTestFinished(() => database.drop());
    const rabbit = await rabbitTopology(url);
    onTestFinished(() => rabbit.close());
    const queue = await rabbit.queue("dlq");
    // amqplib can send the second trace, but not with a marker beside it.
    for (const bytes of [1, 65_500, 1])
      rabbit.channel.sendToQueue(queue, Buffer.from("{}"), {
        headers: { trace: "x".repeat(bytes) },
      });
    const start = async (paused: boolean) => {
      const deadLetterSources = [{ name: "billing", url, queue, paused }];
      const engine = await startTestEngine(
        database,
        defineProject({ name: "ops", deadLetterSources }),
      );
      onTestFinished(() => engine.stop(0));
      return engine;
    };
    const dlq = (...args: string[]) => runHere({ DATABASE_URL: database.url }, ["dlq", ...args]);
    const open = async () => JSON.parse((await dlq("list", "--json")).stdout).dead_letters;
    const importing = await start(false);
    await eventually("the import", async () => (await open()).length === 3);
    await importing.stop();
    await start(true);

    const dryRun = await dlq("put-back", "--source", "billing");
    const real = await dlq(
      "put-back",
      "--source",
      "billing",
      "--no-dry-run",
      "--yes",
      "--reason",
      "undo",
    );
    const [left, ...others] = await open();
    expect([others, await rabbit.depth(queue)]).toEqual([[], 2]);
    for (const { code, stdout } of [dryRun, real]) {
      expect(code).toBe(2);
      expect(stdout).toContain(
        `put back 2 dead letters\nrefused ${left.id}: rabbitmq: the headers have`,
      );
    }
  });
});
