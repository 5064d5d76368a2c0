import { expect, test } from "../fixtures/test.ts";
import { orderDetails, placing } from "../fixtures/till.ts";

const NAME = "Zelda Quorn";
const ORDER = "erase-1";
const DETAILS = { ...orderDetails(), customer: NAME, email: "zelda.quorn@example.com" };

test("erasing a customer after a dry run removes the customer's name from every table", async ({
  page,
  testStack,
  till,
  world,
  instances,
  audit,
  database,
  commandLine,
}) => {
  const mutate = async (path: string, json: object) => {
    const response = await page.request.post(`/api/trpc/${path}`, {
      data: { json },
      headers: { origin: testStack.url },
    });
    expect(response.ok(), await response.text()).toBe(true);
    return (await response.json()).result.data.json;
  };
  const placed = placing(ORDER, DETAILS);
  await world.change({ card: { down: true } });
  await till.postEvent(placed);
  await expect.poll(() => database.openLetters(ORDER), { timeout: 60_000 }).not.toEqual({});
  await instances.open(`?machine=order&value=${encodeURIComponent(NAME)}`);
  await expect(instances.rows.filter({ hasText: ORDER })).toHaveCount(1, { timeout: 30_000 });
  const filter = { machine: "order", value: NAME, action: { kind: "cancel" } };
  const { id: selectionId, hash } = await mutate("instanceJobs.preview", filter);
  const job = await mutate("instanceJobs.start", { selectionId, hash, reason: `${NAME} asked` });
  await expect.poll(async () => (await commandLine.showJob(job.id)).state).toBe("done");
  expect(await database.tablesWith("Quorn")).toEqual(
    expect.arrayContaining([
      "audit_value",
      "dead_letter",
      "event",
      "history",
      "instance_field",
      "letter_selection",
    ]),
  );

  const urls: string[] = [];
  await page.goto("/settings");
  page.on("request", (request) => urls.push(request.url()));
  await page.getByRole("link", { name: "Erase a customer" }).click();
  await page.getByLabel("Searchable field").selectOption("customer");
  await page.getByLabel("Value").fill(NAME);
  const dryRun = page.getByRole("button", { name: "Dry run", exact: true });
  const erase = page.getByRole("button", { name: "Erase permanently" });
  await dryRun.click();
  const listed = page.getByRole("group", { name: "Also erase these instances" });
  await expect(listed).toContainText("open dead letter of a service call");
  await expect(page.getByRole("main")).not.toContainText("--include");
  for (const box of await listed.getByRole("checkbox").all()) await box.check();
  await dryRun.click();
  await expect(page.getByText("This may be money that is still owed")).toBeVisible();
  await expect(page.getByText("The erasure will be refused")).toBeVisible();
  await page.getByLabel("Reason").fill("request 17");
  await expect(erase).toBeDisabled();

  await page.getByText("End running instances, without compensating them").click();
  await dryRun.click();
  await expect(page.getByText("will be ended without compensation")).toBeVisible();
  await page.getByLabel("Reason").fill(`request 17 of ${NAME}`);
  await erase.click();
  await expect(page.getByRole("note")).toContainText("Erased by");
  await expect(page.getByRole("main")).not.toContainText("Quorn");
  await expect(page.getByRole("main")).not.toContainText("That list is not stored");
  await page.reload();
  await expect(page.getByRole("main")).toContainText("That list is not stored");
  expect(urls.filter((url) => /quorn/i.test(url))).toEqual([]);

  await till.postEvent(placed);
  expect(await database.tablesWith("Quorn")).toEqual([]);
  expect(await database.tablesWith(ORDER)).toEqual([]);
  await commandLine.verifyAudit();
  await audit.open();
  await expect(page.getByRole("cell", { name: "request 17 of [erased]" })).toBeVisible();
  await expect(page.getByText("order/[erased]").first()).toBeVisible();
  await page.goto(`/replay-jobs/${job.id}`);
  await expect(page.getByText("value [erased]")).toBeVisible();

  await world.calm();
  await till.placeOrder(ORDER);
  await instances.open(`?machine=order&phase=completed&q=${ORDER}`);
  await expect(instances.rows.filter({ hasText: ORDER })).toHaveCount(1, { timeout: 30_000 });
});
