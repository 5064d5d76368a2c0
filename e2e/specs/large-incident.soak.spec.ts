import path from "node:path";
import { expect, type Page, test } from "@playwright/test";
import { seriousViolations } from "../fixtures/axe.ts";
import { openBankStack } from "../fixtures/bank-stack.ts";
import { byKeys } from "../fixtures/by-keys.ts";
import { booked, type Faults } from "../fixtures/outage-shop.ts";
import { createFolder } from "../installed/folder.ts";
import { settingsPages } from "../pages/settings-pages.ts";

const SLOW = { timeout: 150_000 };
const folder = createFolder();
let page: Page;
let rentals: string[];
const setFaults = (faults: Faults) => folder.write("bank/faults", JSON.stringify(faults));
const books = (call: string, prefix: string) => booked(path.join(folder.dir, "bank"), call, prefix);
const rows = (tab = page) =>
  tab.getByRole("region", { name: "Needs a person" }).locator("> div > ul > li");
const rowAt = (place: string, tab = page) => rows(tab).filter({ hasText: `at ${place} › charge` });
const origin = () => new URL(page.url()).origin;
const mutate = (procedure: string, json: object) =>
  page.request.post(`/api/trpc/${procedure}`, {
    headers: { origin: origin() },
    data: { json },
    failOnStatusCode: true,
  });

async function place(machine: string, count: number, prefix = machine): Promise<string[]> {
  const orders = Array.from({ length: count }, (_, n) => `${prefix}-${n}`);
  await page.request.post("/api/events/commands", {
    headers: {
      authorization: `Bearer ${folder.read("data/ingest.token").trim()}`,
      "content-type": "application/cloudevents-batch+json",
    },
    data: orders.map((order) => ({
      specversion: "1.0",
      id: order,
      source: "/desk",
      type: `${machine}.requested`,
      subject: order,
      data: { order },
    })),
    failOnStatusCode: true,
  });
  return orders.sort();
}

async function signInAs(role: string): Promise<Page> {
  await settingsPages(page).openUsers();
  const link = await settingsPages(page).invite({ name: role, email: `${role}@example.com`, role });
  const theirs = (await page
    .context()
    .browser()
    ?.newPage({ baseURL: origin(), storageState: undefined })) as Page;
  await settingsPages(theirs).setPassword(link, "a password that is long enough");
  return theirs;
}

test.describe.configure({ mode: "serial", timeout: 400_000 });

test.beforeAll(async ({ browser }) => {
  setFaults({ "charge rental": "locked", charge: "lost", ask: "down" });
  page = await openBankStack(browser, folder, "outage-shop.ts");
  rentals = await place("rental", 500);
});

test.afterAll(async () => {
  await page?.context().close();
  await folder.remove();
});

test("500 causes are one row below an unknown charge, and a read-only role can open but not repair them", async () => {
  await place("ticket", 1);
  await place("unrouted", 2);
  const viewer = await signInAs("viewer");
  await viewer.mouse.move(0, 0); // the list stays still under the pointer
  const fold = rowAt("rental", viewer);
  await expect(rows(viewer)).toHaveText(
    [
      /^socket hang up at ticket › charge1 outcome unknown, not asked/,
      /account of … is locked.*500 sagas paused \(500 causes\)/,
      /2 dead letters/,
    ],
    SLOW,
  );
  await fold.getByRole("button").click();
  await expect(fold).toContainText("The role viewer may not repair these.");
  await fold.getByRole("link", { name: "All 500 causes" }).click();
  await expect(viewer.getByRole("main")).toContainText("500 open of the small causes of one step");
  await viewer.goBack();
  await fold.getByRole("button").click();
  await fold.getByRole("list", { name: "Causes" }).getByRole("link").first().click();
  await expect(viewer.getByRole("main")).toContainText("1 open of one cause");
  await viewer.close();
});

test("a notification's link opens its row, or says that the incident is gone", async () => {
  await page.goto("/?incident=gone");
  await expect(page.getByText("The linked incident is not listed.")).toBeVisible();
  await expect(page.getByText("No channel would be notified of an incident.")).toBeVisible();
  const id = await rowAt("ticket").locator("[data-row]").getAttribute("data-row");
  await page.goto(`/?incident=${id}`);
  await expect(rowAt("ticket").getByRole("button", { expanded: true })).toBeFocused();
  await page.goto(`/?incident=${id?.split("-")[0]}-regrouped`);
  await expect(page.getByText("The open row is at the same step.")).toBeVisible();
  await expect(rowAt("ticket").getByRole("button", { expanded: true })).toBeFocused();
});

test("an event that would fail again unchanged does not lead with Replay", async () => {
  await page.goto("/");
  await page.getByRole("button", { name: "Review 2 dead letters" }).click();
  await expect(page.getByRole("radio", { checked: true })).toHaveCount(0);
  await page.getByLabel("Replay after a fix").check();
  await expect(page.getByRole("region", { name: "Dry run" })).toContainText("would be refused2");
});

test("an unknown charge is looked up and refunded by keyboard alone, and the focus stays in its row", async () => {
  setFaults({});
  await page.goto("/");
  const keys = byKeys(page);
  const row = rowAt("ticket");
  const confirm = async (name: string) => {
    await keys.write(row.getByLabel(/^Reason/), "the bank is back");
    await keys.press(row.getByRole("button", { name }));
    await expect(row.getByRole("button", { expanded: true })).toBeFocused();
  };
  await keys.press(row.getByRole("button", { name: "Ask the provider about 1 charge call" }));
  await confirm("Ask the provider about 1 charge call");
  await expect(row).toContainText("1 call found in effect");
  await keys.press(row.getByRole("button", { name: "Settle 1 call found in effect" }));
  await keys.press(row.getByLabel("Undo it"), "Space");
  await expect(row.getByRole("region", { name: "Dry run" })).toContainText("would be undone1");
  await expect(row.getByLabel("Undo it")).toBeFocused();
  expect(await seriousViolations(page)).toEqual([]);
  await confirm("Undo 1 charge call");
  await expect.poll(() => books("refund", "ticket")).toEqual(["ticket-0"]);
});

test("a paused job resumes with its canary's failures, and then says what has arrived since", async () => {
  setFaults({ charge: "down" });
  const orders = await place("order", 8);
  await page.mouse.move(0, 0);
  await page.goto("/");
  const row = rowAt("order › payment");
  const retry = row.getByRole("button", { name: "Retry 8 charge calls" });
  await retry.click();
  await expect(row.getByRole("list", { name: "Affected" }).getByRole("link").first()).toHaveText(
    /^order-\d$/,
  );
  await row.getByLabel(/^Reason/).fill("too early");
  await retry.click();
  await expect(row.getByRole("region", { name: "Job" })).toContainText("Paused");
  await page.reload();
  await place("order", 2, "late");
  await row.getByRole("button", { name: "Resume…" }).click();
  await expect(row).toContainText("10 sagas paused");
  setFaults({});
  await expect(row.getByLabel(/^Also retry the 5 that failed/)).toBeChecked();
  await row.getByLabel(/^Reason/).fill("the bank is back");
  await row.getByRole("button", { name: "Resume now" }).click();
  await expect(row).toContainText(/8 of 8 retried.*2 more have arrived since/);
  expect(books("charge", "order")).toEqual(orders);
});

test("two tabs that confirm at once charge each order once, and leave no job open", async () => {
  setFaults({ charge: "down" });
  const orders = await place("order", 10, "later");
  const tabs = [page, await page.context().newPage()];
  const retry = (tab: Page) => tab.getByRole("button", { name: "Retry 12 charge calls" });
  for (const tab of tabs) {
    await tab.goto("/");
    await retry(tab).click();
    await tab.getByLabel(/^Reason/).fill("the bank is back");
    await expect(retry(tab)).toBeEnabled();
  }
  setFaults({});
  // Neither request proceeds before both are made, because a tab that learns of the other job withdraws its form.
  const held: (() => Promise<void>)[] = [];
  await page
    .context()
    .route(/replayJobs\.start/, (route) => void held.push(() => route.continue()), { times: 2 });
  for (const tab of tabs) await retry(tab).click();
  await expect.poll(() => held.length).toBe(2);
  await Promise.all(held.map((proceed) => proceed()));
  for (const tab of tabs)
    await expect(tab.getByRole("region", { name: "Job" })).toHaveText([/^(Done|All skipped)/]);
  expect(books("charge", "later")).toEqual(orders);
  await tabs[1]?.close();
});

test("a role that is limited to one machine repairs all 500 causes once a second person approves", async () => {
  await mutate("roles.save", {
    name: "rentals",
    description: "",
    permissions: ["view", "dryRun", "replay"],
    machines: ["rental"],
  });
  await mutate("approvals.setRequired", { required: true });
  const clerk = await signInAs("rentals");
  await expect(rows(clerk)).toHaveCount(1);
  await clerk.getByRole("button", { name: "Retry 500 charge calls" }).click();
  await clerk.getByLabel(/^Reason/).fill("the accounts are unlocked");
  await clerk.getByRole("button", { name: "Request approval" }).click();
  await clerk.waitForURL(/replay-jobs/);
  await page.goto("/replay-jobs");
  const requests = page.getByRole("region", { name: "Approval requests" });
  await expect(requests).toContainText(/Retry 500 charge calls.*Several causes at rental › charge/);
  expect(books("charge", "rental")).toEqual([]);
  await requests.getByRole("button", { name: "Approve" }).click();
  await clerk.getByRole("button", { name: "Start job" }).click();
  await expect.poll(() => books("ship", "rental").length, SLOW).toBe(rentals.length);
  expect(books("charge", "rental")).toEqual(rentals);
  await clerk.close();
});
