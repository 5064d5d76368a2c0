import { SECURE_CARD } from "../../examples/fulfilment/world/special-values.ts";
import { seriousViolations } from "../fixtures/axe.ts";
import { expect, test } from "../fixtures/test.ts";
import { orderDetails, tillEvent } from "../fixtures/till.ts";
import { instancePage } from "../pages/instance-page.ts";

const ORDER = "order-7946";

test("a pending payment says what it waits for, can be asked about, and ends after its webhook", async ({
  page,
  instance,
  instances,
  database,
  till,
  world,
}, testInfo) => {
  const capture = async (name: string) => {
    for (const colorScheme of ["dark", "light"] as const) {
      await page.emulateMedia({ colorScheme });
      await page.screenshot({ path: testInfo.outputPath(`${name}-${colorScheme}.png`) });
    }
  };
  const card = { number: SECURE_CARD, expiry: "07/31" };
  await till.postEvent(tillEvent("shop.purchase.start", ORDER, { ...orderDetails(), card }));
  await instances.open("?is=pending");
  await expect(instances.row(ORDER)).toContainText("charge");
  await capture("list");

  const askNow = instance.diagnosis.getByRole("button", { name: "Ask now" });
  await database.withRole("viewer", async () => {
    await instance.openStatechart("purchase", ORDER);
    await expect(instance.timeline).toContainText("pending at its provider");
    await expect(instance.diagnosis).toContainText(
      "the provider accepted charge and has not finished it",
    );
    await expect(askNow).toHaveCount(0);
    await capture("viewer");
  });

  await instance.open("purchase", ORDER);
  await expect(instance.diagnosis).toContainText(/Pending at its provider since .+, until /);
  await expect(instance.row("charge")).toContainText(/Pending\s*At its provider/);
  await capture("steps");
  expect(await seriousViolations(page)).toEqual([]);

  const otherTab = instancePage(await page.context().newPage());
  await otherTab.open("purchase", ORDER);
  await page.bringToFront();
  await askNow.click();
  await expect(instance.diagnosis).toContainText("The provider has not finished the call yet.");
  await expect(instance.diagnosis).toContainText(
    /The last lookup, at .+, found the call still pending/,
  );
  await capture("asked");
  await expect(otherTab.row("charge")).toContainText("Pending");

  await world.confirmPayment(ORDER);
  await expect(otherTab.diagnosis).toContainText("purchase completed");
  await expect(instance.row("charge")).toContainText("Done");
  await capture("completed");
  const calls = await world.calls(ORDER);
  expect(calls.filter(({ operation }) => operation === "card/captures")).toMatchObject([
    { requests: 1 },
  ]);
});
