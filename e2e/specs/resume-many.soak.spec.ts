import { expect, test } from "../fixtures/test.ts";
import { instanceJobDialogs } from "../pages/instance-job-dialogs.ts";

const ORDERS = ["resume-1", "resume-2", "resume-3"];

test("an operator resumes the listed instances in bulk, after running a dry run and entering a canary size and a reason", async ({
  page,
  instances,
  till,
  world,
}) => {
  const bulk = instanceJobDialogs(page);
  await world.change({ card: { down: true } });
  for (const order of ORDERS) await till.placeOrder(order);
  await instances.open("?machine=payment&attention=letters&q=resume");
  await expect(instances.rows).toHaveCount(ORDERS.length + 1, { timeout: 30_000 });
  await world.change({ card: { down: false } });

  await bulk.open.click();
  await bulk.action("Resume").click();
  await bulk.dryRun.click();
  await expect(bulk.dryRunReport).toContainText(`would be resumed${ORDERS.length}`);

  await expect(bulk.apply).toBeDisabled();
  await bulk.advanced.click();
  await bulk.canary.fill("1");
  await bulk.reason.fill("the card service is back");
  await bulk.apply.click();
  await expect(bulk.title).toHaveText("Resume 3 instances");
  await expect(bulk.rows.filter({ hasText: "resumed" })).toHaveCount(ORDERS.length);

  await instances.open("?machine=order&phase=completed&q=resume");
  await expect(instances.rows).toHaveCount(ORDERS.length + 1);
});
