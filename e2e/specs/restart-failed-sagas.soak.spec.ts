import { seriousViolations } from "../fixtures/axe.ts";
import { createAdmin, startStack } from "../fixtures/start-stack.ts";
import { expect, test } from "../fixtures/test.ts";
import { adminSession } from "../fixtures/test-stack.ts";

test.use({
  testStack: [
    async ({ testStack: { worldUrl } }, use) => {
      const flags = ["--project", "e2e/fixtures/impatient-shop.ts"];
      const { stack, tearDown } = await startStack(flags, { WORLD_URL: worldUrl });
      await createAdmin(stack)
        .then(() => use({ ...stack, worldUrl }))
        .finally(tearDown);
    },
    { scope: "worker" },
  ],
  baseURL: ({ testStack }, use) => use(testStack.url),
  storageState: ({ testStack }, use) => use(adminSession(testStack.dataDir)),
});

/** Enough orders for their failures to show as a spike. */
const ORDERS = Array.from({ length: 20 }, (_, n) => `outage-${n + 1}`);

test("an operator sees an outage as one incident, follows it to its sagas, and restarts them from its row", async ({
  page,
  shell,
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
  const needs = page.getByRole("region", { name: "Needs a person" });
  const group = needs
    .getByRole("listitem")
    .filter({ hasText: "carrier answered 503 at fulfil › ship" });
  const sagas = group.getByRole("link", { name: `${ORDERS.length} sagas compensated` });
  await expect(sagas).toBeVisible({ timeout: 60_000 });
  await expect(group).toHaveCount(1);
  await expect(async () => {
    const rows = await needs.locator("> div > ul > li").count();
    await expect(shell.place("Incidents")).toHaveText(`Incidents${rows}`, { timeout: 1_000 });
  }).toPass();
  await world.change({ carrier: { down: false } });
  await sagas.click();
  await expect(instances.rows).toHaveCount(ORDERS.length + 1);
  await page.goBack();
  await group.getByRole("button", { name: /^carrier answered 503/ }).click();
  await group
    .getByRole("link", { name: /^outage-/ })
    .first()
    .click();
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

  const restart = group.getByRole("button", { name: `Restart ${ORDERS.length} sagas` });
  await restart.click();
  await expect(group.getByRole("region", { name: "Dry run" })).toContainText(
    `would be restarted${ORDERS.length}`,
  );
  expect(await seriousViolations(page)).toEqual([]);
  for (const order of ORDERS) expect(await carriedOut(order)).toEqual(failedRun);
  await group.getByLabel(/^Reason/).fill("the carrier is back");
  await restart.click();
  await expect(group.getByRole("region", { name: "Job" })).toContainText(
    `${ORDERS.length} of ${ORDERS.length} restarted`,
    { timeout: 60_000 },
  );

  await instances.open("?machine=fulfil&phase=completed&q=outage");
  await expect(instances.rows).toHaveCount(ORDERS.length + 1, { timeout: 30_000 });
  // Calls are listed by their key's first request, and a step keeps its key after a 503.
  const bothRuns = [...failedRun.toSpliced(2, 0, "carrier/shipments"), reserve, charge];
  for (const order of ORDERS) expect(await carriedOut(order)).toEqual(bothRuns);
  await shell.place("Incidents").click();
  await expect(shell.loading).toHaveCount(0);
  await expect(needs).toBeVisible();
  await expect(group).toHaveCount(0);
});
