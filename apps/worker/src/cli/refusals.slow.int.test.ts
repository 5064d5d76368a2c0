import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { defineProject, redisStreamsBroker, silentLogger } from "@sagascope/core";
import { createTestDatabase, publish } from "@sagascope/core/internal/testing";
import { expect, it, type TestContext } from "vitest";
import { redis } from "../../../../packages/core/src/testing/fixtures/brokers/other-streams.ts";
import { uniqueName } from "../../../../packages/core/src/testing/fixtures/failing-services/bodies.ts";
import {
  isServerMissing,
  TEST_RABBITMQ_URL,
  TEST_REDIS_URL,
} from "../../../../packages/core/src/testing/fixtures/network/test-servers.ts";
import { dataFolderAt } from "../services/up/data-folder.ts";
import { writeRunningStack } from "../services/up/running-stack.ts";
import { startWorker } from "../services/worker/embedded-worker.ts";
import { runHere } from "./testing/run-here.ts";

const CORE = path.join(import.meta.dirname, "../../../../packages/core/src");

it.skipIf(await isServerMissing(TEST_REDIS_URL))(
  "project check and doctor list the intakes and feeds that need a start position",
  async (context) => {
    const stream = uniqueName();
    await (await redis(context, stream)).send(["an old order"]);
    const database = await createTestDatabase();
    const folder = mkdtempSync(path.join(os.tmpdir(), "sagascope-refusals-"));
    context.onTestFinished(() => database.drop().then(() => rmSync(folder, { recursive: true })));
    await publish(database.pool, "in", "order.placed", "order-1");
    const check = (startAt: string | undefined, argv = ["project", "check"]) => {
      const file = path.join(folder, `${startAt}.mjs`);
      writeFileSync(
        file,
        `import { defineProject } from "${CORE}/projects/define-project.ts";
      import { redisStreamsBroker } from "${CORE}/brokers/redis-streams/redis-streams-broker.ts";
      const startAt = ${JSON.stringify(startAt)};
      export default defineProject({ name: "shop", topics: ["in"],
        intakes: [{ broker: redisStreamsBroker({ url: "${TEST_REDIS_URL}" }), from: { stream: "${stream}", startAt }, topic: "in" }],
        feeds: [{ name: "mail", topic: "in", sink: async () => {}, startAt }] });`,
      );
      return runHere({ DATABASE_URL: database.url, SAGASCOPE_PROJECT: file }, argv, folder);
    };

    expect(await check("latest")).toMatchObject({ code: 0 });
    expect(await check(undefined)).toMatchObject({
      code: 1,
      stderr: expect.stringMatching(
        /intake from stream .*startAt is required.*feeds\[0\].startAt is required/,
      ),
    });
    const refusal = "feeds[0].startAt is required";
    expect((await check("latest", ["doctor"])).stdout).not.toContain(refusal);
    expect(await check(undefined, ["doctor"])).toMatchObject({
      code: 1,
      stdout: expect.stringContaining(refusal),
    });
  },
);

/** A database, and a project with one intake from a Redis stream. */
async function projectReading(context: TestContext, stream: string) {
  const database = await createTestDatabase();
  const folder = mkdtempSync(path.join(os.tmpdir(), "sagascope-refusals-"));
  context.onTestFinished(() => database.drop().then(() => rmSync(folder, { recursive: true })));
  const file = path.join(folder, "project.mjs");
  writeFileSync(
    file,
    `import { defineProject } from "${CORE}/projects/define-project.ts";
    import { redisStreamsBroker } from "${CORE}/brokers/redis-streams/redis-streams-broker.ts";
    export default defineProject({ name: "shop", topics: ["in"],
      intakes: [{ broker: redisStreamsBroker({ url: "${TEST_REDIS_URL}" }), from: { stream: "${stream}", startAt: "earliest" }, topic: "in" }] });`,
  );
  const run = (...argv: string[]) =>
    runHere({ DATABASE_URL: database.url, SAGASCOPE_PROJECT: file }, argv, folder);
  return { databaseUrl: database.url, run };
}

it.skipIf(await isServerMissing(TEST_REDIS_URL))(
  "project check refuses an intake whose stream does not exist",
  async (context) => {
    const { run } = await projectReading(context, uniqueName());
    expect(await run("project", "check")).toMatchObject({
      code: 1,
      stderr: expect.stringContaining("a worker would refuse to start: intake from stream"),
    });
  },
);

it.skipIf(await isServerMissing(TEST_REDIS_URL))(
  "doctor advises a seal key for an intake that an undecodable message blocks",
  async (context) => {
    const stream = uniqueName();
    await (await redis(context, stream)).send(["not an event"]);
    const { databaseUrl, run } = await projectReading(context, stream);
    const broker = redisStreamsBroker({ url: TEST_REDIS_URL });
    const project = defineProject({
      name: "shop",
      topics: ["in"],
      intakes: [{ broker, from: { stream, startAt: "earliest" }, topic: "in" }],
    });
    const worker = await startWorker(project, { databaseUrl, logger: silentLogger, env: {} });
    context.onTestFinished(async () => {
      await worker.stop();
    });
    await expect
      .poll(async () => (await run("workers", "list")).stdout, { timeout: 40_000, interval: 500 })
      .toContain("an undecodable message");
    const { stdout } = await run("doctor");
    expect(stdout.match(/set the same SAGASCOPE_SEAL_KEYS/g)).toHaveLength(2);
    expect(stdout).not.toMatch(/check its broker|credentials and network/);
  },
  60_000,
);

it("a source drains into the embedded database only with 'copy: false'", async (context) => {
  const database = await createTestDatabase();
  const folder = mkdtempSync(path.join(os.tmpdir(), "sagascope-refusals-"));
  context.onTestFinished(() => database.drop().then(() => rmSync(folder, { recursive: true })));
  const { dir, runningFile } = dataFolderAt(path.join(folder, ".sagascope"));
  mkdirSync(dir);
  writeRunningStack(runningFile, {
    pid: process.pid,
    url: "http://localhost",
    databaseUrl: database.url,
  });
  const run = (argv: readonly string[], settings: object, variables = {}) => {
    const file = path.join(folder, `${uniqueName()}.mjs`);
    const source = {
      name: "billing",
      url: TEST_RABBITMQ_URL,
      queue: uniqueName(),
      optional: true,
      ...settings,
    };
    writeFileSync(
      file,
      `import { defineProject } from "${CORE}/projects/define-project.ts";
      export default defineProject({ name: "ops", deadLetterSources: [${JSON.stringify(source)}] });`,
    );
    return runHere(variables, [...argv, "--project", file], folder);
  };

  const check = ["project", "check"];
  for (const argv of [["worker"], check]) {
    const { code, stderr } = await run(argv, {});
    expect(stderr).toContain("copy is required for dead-letter source 'billing'");
    expect(code).not.toBe(0);
  }
  expect(await run(check, { copy: false })).toMatchObject({ code: 0 });
  expect(await run(check, { paused: true })).toMatchObject({ code: 0 });
  expect(await run(check, {}, { DATABASE_URL: database.url })).toMatchObject({ code: 0 });
});
