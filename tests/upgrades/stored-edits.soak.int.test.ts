import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { createTestDatabase, eventually } from "@sagascope/core/internal/testing";
import { expect, it, onTestFinished } from "vitest";
import { runHere } from "../../apps/worker/src/cli/testing/run-here.ts";
import { startWorker } from "../../apps/worker/src/services/worker/testing/start-worker.ts";
import { generateSealKey } from "../../packages/core/src/kernel/seal/seal-key-ring.ts";
import { startRabbitService } from "../../packages/core/src/testing/fixtures/failing-services/rabbitmq-service.ts";
import {
  isServerMissing,
  TEST_RABBITMQ_URL,
} from "../../packages/core/src/testing/fixtures/network/test-servers.ts";
import { publish } from "../../packages/core/src/testing/fixtures/postgres/test-engine.ts";
import { installRelease } from "../compatibility/install-release.ts";
import { FOR_REAL } from "../compatibility/released-database.ts";

const PROJECT = new URL("../../e2e/fixtures/payout-desk.ts", import.meta.url);
const PAYOUT = { cents: 500_000, currency: "CHF", password: "hunter 22" };
const WAIT_MS = 120_000;

it.skipIf(await isServerMissing(TEST_RABBITMQ_URL))(
  "edits survive an upgrade from 0.8.0, a rollback and its key rotation, and are erased by it",
  async () => {
    const previous = await installRelease("0.8.0");
    const database = await createTestDatabase({ upgraded: true });
    const rabbit = await startRabbitService();
    const bank = mkdtempSync(path.join(os.tmpdir(), "sagascope-bank-"));
    const [oldKey, newKey] = ["k1", "k2"].map((id) => `${id}:${generateSealKey()}`);
    const settings = {
      DATABASE_URL: database.url,
      SAGASCOPE_SEAL_KEYS: `${oldKey}`,
      BANK_DIR: bank,
      PAYOUT_URL: TEST_RABBITMQ_URL,
      PAYOUT_QUEUE: rabbit.dlq,
    };
    let worker = previous.startWorker(database.url, "", PROJECT, settings);
    onTestFinished(async () => {
      await worker.kill();
      await Promise.all([previous.remove(), rabbit.close(), database.drop()]);
      rmSync(bank, { recursive: true });
    });
    const stopWorker = () => {
      worker.terminate();
      return worker.ended;
    };
    const rows = async (text: string) => (await database.pool.query(text)).rows;
    const openLetter = (subject: string, occurrences: number): Promise<string> =>
      eventually(
        `failure ${occurrences} of ${subject}`,
        async () =>
          (
            await rows(`SELECT id FROM sagascope.dead_letter
              WHERE subject = '${subject}' AND occurrences = ${occurrences} ORDER BY captured_at`)
          )[0]?.id,
        WAIT_MS,
      );
    const replay = async (...argv: string[]) =>
      (await runHere(settings, ["dlq", "replay", ...argv, "--wait", "120s"])).stdout;
    const edit = (path: string, value: unknown) => [
      "--edit",
      JSON.stringify([{ op: "replace", path, value }]),
      ...FOR_REAL,
    ];
    const consume = async (outcome: "fail" | "succeed") =>
      JSON.parse((await rabbit.consume(outcome)).body.toString());

    await worker.started;
    await rabbit.publish(Buffer.from(JSON.stringify({ payout: "p-1", ...PAYOUT })));
    await consume("fail");
    await publish(database.pool, "commands", "PAY", "p-2", PAYOUT);
    await publish(database.pool, "commands", "PAY", "p-3", PAYOUT);
    const [imported, lost, event] = [
      await openLetter("p-1", 1),
      await openLetter("p-2", 1),
      await openLetter("p-3", 1),
    ];
    await replay(imported, ...edit("/body/cents", 5_000));
    await consume("fail");
    await openLetter("p-1", 2);
    await replay(lost, ...edit("/data/cents", 5_000));

    await stopWorker();
    worker = startWorker(database.url, "", PROJECT, settings);
    await worker.started;
    expect(await replay(lost)).toContain("cannot be recovered");
    await replay(imported, ...edit("/body/currency", "EUR"));
    const edited = { ...PAYOUT, cents: 5_000, currency: "EUR" };
    expect(await consume("fail")).toMatchObject(edited);
    await openLetter("p-1", 3);
    await replay(event, ...edit("/data/cents", 5_000));
    const shown = (await runHere(settings, ["dlq", "show", imported])).stdout;
    expect(shown).toMatch(/edit +\/body\/cents by .*\nedit +\/body\/currency by /);

    await stopWorker();
    settings.SAGASCOPE_SEAL_KEYS = `${newKey},${oldKey}`;
    const reseal = await previous.run(["seal-keys", "reseal", ...FOR_REAL], settings);
    expect(reseal.code, reseal.stderr).toBe(0);
    settings.SAGASCOPE_SEAL_KEYS = `${newKey}`;
    worker = previous.startWorker(database.url, "", PROJECT, settings);
    await worker.started;
    for (const choice of [["--original"], ["--if-state", "message.original"]])
      expect(await replay(imported, ...choice, ...FOR_REAL)).toContain(
        "would send the latest edit",
      );
    await replay(imported, ...FOR_REAL);
    expect(await consume("fail")).toMatchObject(edited);
    await openLetter("p-1", 4);
    writeFileSync(path.join(bank, "up"), "");
    await replay(event, ...FOR_REAL);
    expect(await rows("SELECT snapshot FROM sagascope.instance")).toMatchObject([
      { snapshot: { context: { paid: { ...PAYOUT, cents: 5_000 } } } },
    ]);

    // That release did not reseal the original, which is lost with its key. The edit is not.
    await stopWorker();
    worker = startWorker(database.url, "", PROJECT, settings);
    await worker.started;
    expect(await replay(imported, "--original")).toMatch(/refused .*k1/);
    await replay(imported, ...FOR_REAL);
    expect(await consume("succeed")).toMatchObject(edited);

    const plan = await previous.run(["erase", "dry-run", "p-1", "--json"], settings);
    const { id, hash } = JSON.parse(plan.stdout);
    const erasure = ["erase", "run", id, "--hash", hash, "--yes", "--reason", "asked for"];
    const erased = await previous.run(erasure, settings);
    expect(erased.code, erased.stderr).toBe(0);
    expect(await rows("SELECT FROM sagascope.dead_letter WHERE subject = 'p-1'")).toEqual([]);
  },
  900_000,
);
