import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { createTestDatabase, publish } from "@sagascope/core/testing";
import { expect, it } from "vitest";
import { redis } from "../../../../packages/core/src/testing/fixtures/brokers/other-streams.ts";
import { uniqueName } from "../../../../packages/core/src/testing/fixtures/failing-services/bodies.ts";
import {
  isServerMissing,
  TEST_RABBITMQ_URL,
  TEST_REDIS_URL,
} from "../../../../packages/core/src/testing/fixtures/network/test-servers.ts";
import { dataFolderAt } from "../services/up/data-folder.ts";
import { writeRunningStack } from "../services/up/running-stack.ts";
import { runHere } from "./testing/run-here.ts";

const CORE = path.join(import.meta.dirname, "../../../../packages/core/src");

it.skipIf(await isServerMissing(TEST_REDIS_URL))(
  "project check lists the intakes and feeds that need a start position",
  async (context) => {
    const stream = uniqueName();
    await (await redis(context, stream)).send(["an old order"]);
    const database = await createTestDatabase();
    const folder = mkdtempSync(path.join(os.tmpdir(), "sagascope-refusals-"));
    context.onTestFinished(() => database.drop().then(() => rmSync(folder, { recursive: true })));
    await publish(database.pool, "in", "order.placed", "order-1");
    const check = (startAt: string | undefined) => {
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
      return runHere(
        { DATABASE_URL: database.url },
        ["project", "check", "--project", file],
        folder,
      );
    };

    expect(await check("latest")).toMatchObject({ code: 0 });
    expect(await check(undefined)).toMatchObject({
      code: 1,
      stderr: expect.stringMatching(
        /intake from stream .*startAt is required.*feeds\[0\].startAt is required/,
      ),
    });
  },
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
    const source = { name: "billing", url: TEST_RABBITMQ_URL, queue: uniqueName(), ...settings };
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
