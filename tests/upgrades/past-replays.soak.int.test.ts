import { readFileSync } from "node:fs";
import { createTestDatabase, eventually } from "@sagascope/core/internal/testing";
import { expect, it, onTestFinished } from "vitest";
import { runHere } from "../../apps/worker/src/cli/testing/run-here.ts";
import { startWorker } from "../../apps/worker/src/services/worker/testing/start-worker.ts";
import { generateSealKey } from "../../packages/core/src/kernel/seal/seal-key-ring.ts";
import { liveNats } from "../../packages/core/src/testing/fixtures/live-services/live-nats.ts";
import {
  isServerMissing,
  TEST_NATS_URL,
} from "../../packages/core/src/testing/fixtures/network/test-servers.ts";
import { publish } from "../../packages/core/src/testing/fixtures/postgres/test-engine.ts";
import { installRelease } from "../compatibility/install-release.ts";
import { FOR_REAL } from "../compatibility/released-database.ts";

const PROJECT = new URL("../../e2e/fixtures/payout-desk.ts", import.meta.url);
const PAGE = new URL("../../UPGRADING.md", import.meta.url);
const EDIT = ["--edit", '[{"op":"replace","path":"/data/cents","value":5000}]'];
const WAIT_MS = 120_000;

it.skipIf(await isServerMissing(TEST_NATS_URL))(
  "the documented query finds the wrong replays of 0.8.0, and an advisory that it imported is refused",
  async () => {
    const [, query = ""] =
      /## Replays made before 0\.9\.0.*?```sql(.*?)```/s.exec(readFileSync(PAGE, "utf8")) ?? [];
    const previous = await installRelease("0.8.0");
    const database = await createTestDatabase({ upgraded: true });
    await previous.allowOn(database.pool);
    const received: string[] = [];
    const handle = async (consumer: string, body: unknown) => {
      const text = JSON.stringify(body);
      if (consumer === "payer") received.push(text);
      return consumer !== "payer" || !text.includes("fails");
    };
    const payerGets = (part: string) =>
      eventually(part, async () => received.some((text) => text.includes(part)), WAIT_MS);
    const nats = await liveNats({ database, handle, fails: () => false }, "origin");
    await nats.lose({
      async fail() {
        for (const id of ["fails-1", "fails-2", "last"]) await nats.publish({ id });
        await payerGets("last");
      },
      startEngine: async () => undefined,
      awaitDeadLetter: async () => undefined,
    });
    const [source] = nats.declared.deadLetterSources ?? [];

    const settings = {
      DATABASE_URL: database.url,
      SAGASCOPE_SEAL_KEYS: `k1:${generateSealKey()}`,
      PAYOUT_URL: TEST_NATS_URL,
      PAYOUT_QUEUE: source && "queue" in source ? String(source.queue) : "",
      PAYOUT_FALLBACK: nats.destination,
    };
    let worker = previous.startWorker(database.url, "", PROJECT, settings);
    onTestFinished(async () => {
      await worker.kill();
      await Promise.all([previous.remove(), nats.close(), database.drop()]);
    });
    const letterOf = (condition: string): Promise<string> => {
      const text = `SELECT id FROM sagascope.dead_letter WHERE resolved_at IS NULL AND ${condition} ORDER BY captured_at`;
      return eventually(
        condition,
        async () => (await database.pool.query(text)).rows[0]?.id,
        WAIT_MS,
      );
    };
    const failEdit = async (subject: string) => {
      await publish(database.pool, "commands", "PAY", subject, { cents: 500_000 });
      const id = await letterOf(`subject = '${subject}'`);
      await replay(id, ...EDIT);
      return id;
    };
    const replay = async (...argv: string[]) =>
      (await runHere(settings, ["dlq", "replay", ...argv, ...FOR_REAL, "--wait", "120s"])).stdout;

    await worker.started;
    const advisory = await letterOf("source = 'external'");
    await replay(advisory);
    await payerGets("io.nats.jetstream.advisory");
    const unsent = await letterOf("source = 'external'");
    const undone = await failEdit("p-1");
    await replay(undone);
    await failEdit("p-2");

    worker.terminate();
    await worker.ended;
    worker = startWorker(database.url, "", PROJECT, settings);
    await worker.started;
    expect(await replay(unsent)).toMatch(/refused .*only JetStream's advisory/);
    await replay(await failEdit("p-3"));

    expect((await database.pool.query(query)).rows).toMatchObject([
      { reason: "advisory", dead_letter: advisory },
      { reason: "edit", dead_letter: undone },
    ]);
  },
  900_000,
);
