import { expect, type Page, test } from "@playwright/test";
import {
  type RabbitService,
  startRabbitService,
} from "../../packages/core/src/testing/fixtures/failing-services/rabbitmq-service.ts";
import {
  isServerMissing,
  TEST_RABBITMQ_URL,
} from "../../packages/core/src/testing/fixtures/network/test-servers.ts";
import { seriousViolations } from "../fixtures/axe.ts";
import { openBankStack } from "../fixtures/bank-stack.ts";
import { createFolder } from "../installed/folder.ts";
import { bulkDialog } from "../pages/bulk-dialog.ts";
import { letterPage } from "../pages/letter-page.ts";
import { lettersPage } from "../pages/letters-page.ts";
import { settingsPages } from "../pages/settings-pages.ts";

const PAYOUT = { cents: 500_000, currency: "CHF", password: "hunter 22" };
const folder = createFolder();
let rabbit: RabbitService;
let admin: Page;
/** May replay and edit the dead letters of `payout` and `billing`, and nothing else. */
let clerk: Page;

const origin = () => new URL(admin.url()).origin;
const mutate = (procedure: string, json: object) =>
  admin.request.post(`/api/trpc/${procedure}`, {
    headers: { origin: origin() },
    data: { json },
    failOnStatusCode: true,
  });
const consume = async (outcome: "fail" | "succeed") =>
  JSON.parse((await rabbit.consume(outcome)).body.toString());

/** Check a page in both themes, and keep its pictures with the test's output. */
async function inspect(page: Page, name: string): Promise<void> {
  for (const colorScheme of ["light", "dark"] as const) {
    await page.emulateMedia({ colorScheme });
    await expect(page.locator("html")).toHaveAttribute("data-theme", colorScheme);
    const path = test.info().outputPath(`${name}-${colorScheme}.png`);
    await page.screenshot({ path, animations: "disabled" });
    expect(await seriousViolations(page)).toEqual([]);
  }
  await expect(page.locator("body")).not.toContainText(PAYOUT.password);
}

async function openLetter(page: Page, subject: string): Promise<void> {
  await lettersPage(page).open();
  await lettersPage(page).link(subject).click();
  await expect(letterPage(page).verdict).toBeVisible();
}

/** Open the editor and change its text. Returns the function that confirms the edit. */
async function prepareEdit(page: Page, from: string, to: string, reason: string) {
  await page.getByRole("button", { name: "Edit and replay…" }).click();
  const editor = page.getByRole("dialog");
  const text = editor.getByLabel(/^(Body|Data)/);
  await expect(text).toHaveValue(new RegExp(from));
  await text.fill((await text.inputValue()).replace(from, to));
  await editor.getByLabel(/^Reason/).fill(reason);
  const confirm = editor.getByRole("button", { name: "Replay 1 edited dead letter" });
  await expect(confirm).toBeEnabled();
  return async (result: RegExp) => {
    await confirm.click();
    await expect(editor.getByRole("region", { name: "Dry run" })).toContainText(result);
    await page.keyboard.press("Escape");
  };
}

test.describe.configure({ mode: "serial", timeout: 400_000 });

test.beforeAll(async ({ browser }) => {
  test.skip(await isServerMissing(TEST_RABBITMQ_URL), "RabbitMQ is not running");
  rabbit = await startRabbitService();
  Object.assign(process.env, { PAYOUT_URL: TEST_RABBITMQ_URL, PAYOUT_QUEUE: rabbit.dlq });
  admin = await openBankStack(browser, folder, "payout-desk.ts");
  await settingsPages(admin).openUsers();
  await mutate("roles.save", {
    name: "clerk",
    description: "",
    permissions: ["view", "dryRun", "replay", "replayEdited"],
    machines: ["payout", "source:billing"],
  });
  await mutate("approvals.setRequired", { required: true });
  await admin.reload();
  const person = { name: "Clerk", email: "clerk@example.com", role: "clerk" };
  const link = await settingsPages(admin).invite(person);
  clerk = await browser.newPage({ baseURL: origin(), storageState: undefined });
  await settingsPages(clerk).setPassword(link, "a password that is long enough");
  await expect(clerk.getByRole("navigation").first()).toBeVisible();
  for (const page of [admin, clerk]) page.setDefaultTimeout(60_000);
});

test.afterAll(async () => {
  await clerk?.close();
  await admin?.context().close();
  await folder.remove();
  await rabbit?.close();
});

test("an imported message keeps a limited role's edit through a second failure, a second tab and an approval", async () => {
  await rabbit.publish(Buffer.from(JSON.stringify({ payout: "p-1", ...PAYOUT })));
  await consume("fail");
  await openLetter(clerk, "p-1");
  await openLetter(admin, "p-1");
  const confirmLate = await prepareEdit(admin, "CHF", "USD", "opened before the correction");

  await (await prepareEdit(clerk, "500000", "5000", "two zeros too many"))(/Sent/);
  expect(await consume("fail")).toMatchObject({ ...PAYOUT, cents: 5_000 });

  const edits = clerk.getByRole("region", { name: "Edits" });
  await expect(edits).toContainText(/clerk@example.com.*two zeros too many/);
  await expect(edits.getByRole("list", { name: "Changes" })).toContainText(/500000.*5000/);
  await expect(letterPage(clerk).outcome).toContainText("edited by clerk@example.com is sent");
  await expect(clerk.getByRole("region", { name: "Message" })).toContainText("1 redacted");
  await inspect(clerk, "failed-again");
  await confirmLate(/clerk@example.com has edited it/);

  await lettersPage(clerk).open();
  await lettersPage(clerk).choose("p-1");
  await lettersPage(clerk).act("Replay…");
  await bulkDialog(clerk).reason.fill("the bank is back");
  await clerk.getByRole("button", { name: "Request approval" }).click();
  await clerk.waitForURL(/replay-jobs/);
  await admin.goto("/replay-jobs");
  const requests = admin.getByRole("region", { name: "Approval requests" });
  await expect(requests).toContainText("edited by an operator is sent");
  await expect(requests).not.toContainText("the original event");
  await inspect(admin, "approval");
  await requests.getByRole("button", { name: "Approve" }).click();
  await clerk.getByRole("button", { name: "Start job" }).click();
  expect(await consume("succeed")).toMatchObject({ ...PAYOUT, cents: 5_000 });
});

test("an event's edit can be edited again, and discarded for the original", async () => {
  await admin.request.post("/api/events/commands", {
    headers: {
      authorization: `Bearer ${folder.read("data/ingest.token").trim()}`,
      "content-type": "application/cloudevents+json",
    },
    data: {
      specversion: "1.0",
      id: "e-1",
      source: "/desk",
      type: "PAY",
      subject: "p-2",
      data: PAYOUT,
    },
    failOnStatusCode: true,
  });
  await openLetter(clerk, "p-2");
  await (await prepareEdit(clerk, "500000", "5000", "two zeros too many"))(/the bank is down/);
  const edits = clerk.getByRole("region", { name: "Edits" });
  await expect(edits).toContainText("two zeros too many");
  await (await prepareEdit(clerk, "CHF", "EUR", "it was in euros"))(/the bank is down/);
  await expect(edits.getByRole("list", { name: "Changes" })).toContainText(/5000.*EUR/);

  folder.write("bank/up", "");
  const letter = letterPage(clerk);
  const versions = clerk.getByRole("group", { name: "Version to send" });
  await versions.getByRole("button", { name: "Original" }).click();
  await expect(letter.outcome).toContainText("is discarded for the original");
  await letter.reason.fill("the original was right");
  await inspect(clerk, "original-chosen");
  await letter.replay.click();
  await expect(letter.resolved).toBeVisible();
  await expect(edits).toBeHidden();
  await clerk.goto("/instances/payout/p-2");
  await expect(clerk.getByRole("main")).toContainText("500000");
});
