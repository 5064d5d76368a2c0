import { expect, test } from "../fixtures/test.ts";

/** No other spec has subjects that begin with this. */
const OWN = "order-937";

test("a list holds still under the pointer, and a bulk action targets only rows that it shows", async ({
  page,
  instances,
  till,
}) => {
  for (const digit of [1, 2]) await till.placeOrder(`${OWN}${digit}`);
  await instances.open(`?q=${OWN}&machine=order`);
  await expect(instances.rows).toHaveCount(3);
  const dialog = page.getByRole("dialog", { name: "Bulk action" });
  const openDialog = () => page.getByRole("button", { name: "Bulk action…" }).click();

  await test.step("a new row is offered instead of moving the others", async () => {
    await instances.link(`${OWN}1`).hover();
    const before = await instances.link(`${OWN}1`).boundingBox();
    await till.placeOrder(`${OWN}3`);
    const offer = page.getByRole("button", { name: "1 new" });
    await expect(offer).toBeVisible();
    expect(await instances.link(`${OWN}1`).boundingBox()).toEqual(before);
    await offer.click();
    await expect(instances.link(`${OWN}3`)).toBeVisible();
  });

  await test.step("the dialog begins with the count, and names the ticked rows", async () => {
    for (const digit of [1, 2]) await instances.choose(`${OWN}${digit}`, "order");
    await openDialog();
    await expect(dialog).toContainText(`2 selected instances of order: ${OWN}1, ${OWN}2.`);
    await page.keyboard.press("Escape");
  });

  await test.step("another filter clears the ticks", async () => {
    await instances.subjectBox.fill(`${OWN}3`);
    await expect(instances.rows).toHaveCount(2);
    await openDialog();
    await expect(dialog).toContainText("1 matching instance, on every page");
  });
});
