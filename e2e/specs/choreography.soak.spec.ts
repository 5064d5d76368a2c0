import { expect, test } from "../fixtures/test.ts";

test.describe("the choreography map", () => {
  test("follows an order live, shows which machines exchange which events, and links to the details of each", async ({
    page,
    shell,
    choreography,
    instance,
    till,
  }) => {
    await choreography.open();
    await choreography.find.fill("order-4763");
    await page.keyboard.press("Enter");
    await expect(page.getByText("Nothing is recorded for this subject.")).toBeVisible();
    await till.placeOrder("order-4763");
    await expect(choreography.path("order-4763")).toContainText("payment.captured");

    await instance.open("order", "order-4763");
    await expect(instance.state("completed")).toHaveAttribute("data-mark", "done");
    await page.getByRole("link", { name: "Map", exact: true }).click();
    await expect(page).toHaveURL(/\/choreography\?subject=order-4763$/);
    await expect(choreography.place("machine", "order")).toHaveAttribute("data-mark", "taken");
    await expect(choreography.place("machine", "fulfil"), "not on the path").toHaveCount(0);

    const layout = await choreography.layout();
    const placed = choreography.arrow("machine:order", "machine:payment");
    const steps = choreography.path("order-4763").getByRole("listitem");
    await steps.getByRole("link", { name: "order.placed" }).focus();
    await expect(placed).toHaveAttribute("data-pointed", "true");

    await choreography.place("machine", "payment").click();
    await expect(choreography.selected("payment")).toBeVisible();
    await expect(placed).toHaveAttribute("data-pointed", "false");
    await expect(placed).toHaveClass(/a-taken/);
    // The ratio of a scaled element is rounded, so a whole one can have 0.99999994.
    await expect(choreography.place("machine", "order")).toBeInViewport({ ratio: 0.9999 });
    expect(await choreography.layout()).toEqual(layout);

    await shell.place("Choreography").click();
    await expect(choreography.path("order-4763")).toBeHidden();
    await expect(choreography.title).toHaveText("Choreography");
    for (const name of ["order", "payment", "warehouse", "fulfil"]) {
      await expect(choreography.place("machine", name)).toBeVisible();
    }
    await expect(choreography.place("service", "carrier")).toBeVisible();
    await expect(choreography.arrow("machine:order", "machine:payment")).toHaveCount(1);
    await page.getByRole("button", { name: /^Findings/ }).click();
    await expect(choreography.findings).toBeVisible();
    await expect(choreography.findings).not.toContainText("fulfil.reserve.completed");

    await choreography.place("machine", "payment").focus();
    await page.keyboard.press("Enter");
    await expect(choreography.selected("payment")).toContainText("payment.captured");
    await expect(page).toHaveURL(/at=machine%3Apayment/);
    await choreography.instancesOf("payment").click();
    await expect(page).toHaveURL(/\/instances\?machine=payment/);
    await page.goBack();
    await expect(choreography.selected("payment")).toBeVisible();

    await choreography.table.click();
    await expect(choreography.row("payment.declined").first()).toContainText("order");
  });
});
