import { expect, type Page, test } from "@playwright/test";
import { seriousViolations } from "../fixtures/axe.ts";
import { openBankStack } from "../fixtures/bank-stack.ts";
import { ADMIN } from "../fixtures/people.ts";
import { createFolder } from "../installed/folder.ts";
import { instancePage } from "../pages/instance-page.ts";

const REASON = "the customer cancelled";
const NOTE = "She rang, and wants a refund";
const folder = createFolder();
let page: Page;

test.describe.configure({ timeout: 400_000 });

test.beforeAll(async ({ browser }) => {
  page = await openBankStack(browser, folder, "booking-desk.ts");
  await page.goto("/");
  page.setDefaultTimeout(60_000);
});

test.afterAll(async () => {
  await page?.context().close();
  await folder.remove();
});

test("an operator notes a customer's call and undoes her completed booking, and a second tab shows both", async () => {
  const start = {
    machineId: "booking",
    subject: "b-42",
    takes: "input",
    data: "{}",
    reason: "a test",
  };
  // The machine is unknown until the worker has registered it.
  await expect(() =>
    page.request.post("/api/trpc/operations.start", {
      headers: { origin: new URL(page.url()).origin },
      data: { json: start },
      failOnStatusCode: true,
    }),
  ).toPass();
  const instance = instancePage(page);
  await instance.open("booking", "b-42");
  await expect(instance.diagnosis).toContainText("completed");
  const second = instancePage(await page.context().newPage());
  await second.openStatechart("booking", "b-42");
  await expect(second.timeline).toBeVisible();
  await second.markVisit();

  await page.getByRole("textbox", { name: "Note about this instance" }).fill(NOTE);
  await page.getByRole("button", { name: "Add note" }).click();
  await expect(page.getByRole("list", { name: "Notes" })).toContainText(NOTE);
  await expect(second.timeline).toContainText(`${ADMIN.email} ${NOTE}`);

  const { dialog, kind, outcome, reason } = instance.actions;
  await instance.act.click();
  await kind("Undo").click();
  await expect(outcome).toContainText("Compensates 'charge', then 'hotel'");
  await expect(dialog.getByRole("checkbox", { name: /^Force/ })).toHaveCount(0);
  await reason.fill(REASON);
  await dialog.getByRole("button", { name: "Undo the saga" }).click();
  await expect(second.timeline).toContainText("ended as cancelled");
  await page.keyboard.press("Escape");

  await expect(instance.diagnosis).toContainText(
    `booking completed, but was then undone (${REASON})`,
  );
  await expect(page.getByText("undo after completion")).toBeVisible();
  await expect(page.getByText(/^Undo requested/)).toContainText(ADMIN.email);
  await expect(second.timeline).toContainText("undo request");
  await expect(second.timeline).toContainText(`by ${ADMIN.email}`);
  expect(await second.isSameVisit()).toBe(true);
  expect(await seriousViolations(page)).toEqual([]);
});
