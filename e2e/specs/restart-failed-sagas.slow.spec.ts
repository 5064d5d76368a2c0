import { expect, test } from "../fixtures/test.ts";
import { instanceJobDialogs } from "../pages/instance-job-dialogs.ts";

/** Enough orders for their failures to show as a spike among the sagas of other specs. */
const ORDERS = Array.from({ length: 20 }, (_, n) => `outage-${n + 1}`);

test("an operator follows the Overview page to the sagas that failed during an outage, sees the cause, and restarts them", async ({
  page,
  instance,
  instances,
  till,
  world,
}) => {
  const carriedOut = async (order: string) =>
    (await world.calls(order))
      .filter(({ carriedOut, operation }) => carriedOut > 0 && operation !== "mail/messages")
      .map(({ operation }) => operation);
  const [reserve, charge] = ["warehouse/reservations", "card/captures"];
  const failedRun = [reserve, charge, "card/refunds", "warehouse/releases"];
  await world.change({ carrier: { down: true } });
  for (const order of ORDERS) await till.startSaga(order);

  await page.goto("/");
  const needs = page.getByRole("region", { name: "Needs attention" });
  // Other tests' dead letters may fill the collapsed list.
  await page.addLocatorHandler(needs.getByRole("button", { name: /^Show \d+ more$/ }), (more) =>
    more.click(),
  );
  const need = needs
    .getByRole("listitem")
    .filter({ hasText: `ship failed in ${ORDERS.length} fulfil sagas` });
  await expect(need).toContainText("carrier answered 503", { timeout: 60_000 });
  await expect(
    page.getByRole("navigation", { name: "Main" }).getByRole("link", { name: /^Failures\s*\d+/ }),
  ).toBeVisible();
  await world.change({ carrier: { down: false } });
  await need.getByRole("link", { name: "Open group" }).click();

  const group = page
    .getByRole("region", { name: "Step failures" })
    .getByRole("listitem")
    .filter({ hasText: "carrier answered 503" });
  await group.getByRole("link", { name: `${ORDERS.length} sagas` }).click();
  await expect(instances.rows).toHaveCount(ORDERS.length + 1);
  await page.goBack();
  await group.getByRole("link", { name: /^outage-/ }).click();
  await expect(instance.diagnosis).toContainText(
    "fulfil failed at step ship (carrier answered 503).",
  );
  await expect(instance.diagnosis).toContainText("No step is still in effect.");
  await expect(instance.node("ship")).toContainText("Failed");
  for (const step of ["reserve", "charge"])
    await expect(instance.row(step)).toContainText("Undone");
  await expect(page.getByRole("main").getByText("carrier answered 503")).toHaveCount(1);
  await instance.node("charge").click();
  await expect(page.getByRole("region", { name: "Details of charge" })).toContainText("/charge/");
  await page.goBack();

  const job = instanceJobDialogs(page);
  await group.getByRole("button", { name: "Restart…" }).click();
  await page.getByRole("button", { name: "Start dry run" }).click();
  await expect(job.rows.filter({ hasText: "would be" })).toHaveCount(ORDERS.length);
  for (const order of ORDERS) expect(await carriedOut(order)).toEqual(failedRun);
  await job.review.click();
  await job.reason.fill("the carrier is back");
  await job.apply.click();
  await expect(job.title).toHaveText(`Bulk restart of ${ORDERS.length} instances`);

  await instances.open("?machine=fulfil&phase=completed&q=outage");
  await expect(instances.rows).toHaveCount(ORDERS.length + 1, { timeout: 30_000 });
  // Calls are listed by their key's first request, and a step keeps its key after a 503.
  const bothRuns = [...failedRun.toSpliced(2, 0, "carrier/shipments"), reserve, charge];
  for (const order of ORDERS) expect(await carriedOut(order)).toEqual(bothRuns);
  await page
    .getByRole("navigation", { name: "Main" })
    .getByRole("link", { name: "Failures" })
    .click();
  await expect(page.getByRole("region", { name: "Step failures" })).toContainText(
    /No step failures|Latest:/,
  );
  await expect(group).toHaveCount(0);
});
