import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import path from "node:path";
import { SOURCE_CLI } from "../../apps/worker/src/cli/testing/bundled-programs.ts";
import { dataFolderAt } from "../../apps/worker/src/services/up/data-folder.ts";
import { startRabbitService } from "../../packages/core/src/testing/fixtures/failing-services/rabbitmq-service.ts";
import {
  isServerMissing,
  TEST_RABBITMQ_URL,
} from "../../packages/core/src/testing/fixtures/network/test-servers.ts";
import { expect, test } from "../fixtures/test.ts";
import { ROOT } from "../fixtures/test-stack.ts";

const EXAMPLE = path.join(ROOT, "examples/dead-letter-queue");

// This spec adds a second project to the shared console, so its file name must sort after the other specs.
test("the console imports the example's RabbitMQ dead-letter queue, and an operator edits one imported message and replays another", async ({
  page,
  testStack,
  letters,
  letter,
  database,
}) => {
  test.skip(await isServerMissing(TEST_RABBITMQ_URL), "RabbitMQ is not running");
  const rabbit = await startRabbitService();
  const env = {
    ...process.env,
    AMQP_URL: TEST_RABBITMQ_URL,
    BILLING_QUEUE: rabbit.origin,
    SAGASCOPE_DATA: testStack.dataDir,
    SAGASCOPE_SEAL_KEYS: readFileSync(dataFolderAt(testStack.dataDir).sealKeysFile, "utf8").trim(),
  };
  const stops: (() => Promise<unknown>)[] = [];
  const run = (...args: string[]) => {
    const child = spawn(process.execPath, args, {
      cwd: EXAMPLE,
      env,
      stdio: ["ignore", "pipe", "inherit"],
    });
    const closed = once(child, "close");
    let output = "";
    child.stdout.on("data", (chunk) => {
      output += chunk;
    });
    const stop = () => {
      child.kill();
      return closed;
    };
    stops.push(stop);
    return {
      stop,
      prints: (text: string) => expect.poll(() => output, { timeout: 60_000 }).toContain(text),
    };
  };
  try {
    const broken = run("--import", "tsx", "billing.ts");
    await broken.prints("rejected order 43");
    await run(SOURCE_CLI, "worker").prints("worker started");

    await letters.open("?machine=billing");
    await expect(letters.links).toHaveCount(2);
    await expect(letters.cause(/rejected by a consumer/i)).toHaveCount(1);
    await letters.link("order-43").click();
    await page.getByRole("button", { name: "Edit and replay…" }).click();
    const editor = page.getByRole("dialog", { name: "Edit and replay 1 dead letter" });
    const body = editor.getByLabel(/^Body/);
    await body.fill((await body.inputValue()).replace("CHF", "EUR"));
    await expect(editor).toContainText(/Every replay removes .*x-death/);
    await editor.getByLabel("x-channel").check({ force: true });
    await expect(editor.getByRole("list", { name: "Changes" })).toContainText("x-channel");
    await editor.getByLabel(/^Reason/).fill("the order was in euros");
    await editor.getByRole("button", { name: "Replay 1 edited dead letter" }).click();
    await broken.prints("billed order 43");
    await expect(editor.getByRole("region", { name: "Dry run" })).toContainText("Sent.");

    await broken.stop();
    const fixed = run("--import", "tsx", "billing.ts", "--fixed");
    await fixed.prints("consuming");
    await page.goto(`/search?q=${encodeURIComponent("order 42")}`);
    await page
      .getByRole("main")
      .getByRole("link", { name: /rejected by a consumer/i })
      .first()
      .click();

    await expect(letter.title).toContainText(rabbit.origin);
    await expect(letter.verdict).toContainText("cannot predict");
    const delivery = page.getByRole("region", { name: "Delivery" });
    await expect(delivery).toContainText(`queue '${rabbit.origin}'`);
    await expect(delivery).toContainText(/Consumers\s*1/);
    await expect(delivery).toContainText("invoice-42");
    await expect(page.getByRole("main")).not.toContainText("4242424242424242");

    await letter.reason.fill("billing accepts francs now");
    await letter.replay.click();
    await fixed.prints("billed order 42");
    await expect(letter.verdict).toContainText(/^(Sent|Not seen again)/);
    await expect(letter.history).toContainText("chose “Replay”: sent");
    await expect(letter.history).toContainText("billing accepts francs now");
  } finally {
    await Promise.all(stops.map((stop) => stop()));
    await rabbit.close();
    await database.closeLettersOf(["invoice-42", "invoice-43"]);
  }
});
