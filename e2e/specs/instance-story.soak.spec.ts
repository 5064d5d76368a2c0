import { readFile } from "node:fs/promises";
import { expect, test } from "../fixtures/test.ts";
import { orderDetails } from "../fixtures/till.ts";

/** No carrier delivers to this address, so the saga compensates. */
const UNDELIVERABLE_ADDRESS = {
  street: "Lighthouse 1",
  postcode: "99999",
  city: "Skerry",
  country: "NO",
};
const PNG_START = "89504e470d0a1a0a";

test.describe("the instance and comparison pages", () => {
  test("show an instance's past steps and their timers, selected by keyboard, slider or URL", async ({
    page,
    instance,
    till,
  }) => {
    await till.startSaga("order-700");
    await instance.openStatechart("fulfil", "order-700");
    await expect(instance.state("completed")).toHaveAttribute("data-mark", "done");
    await page.keyboard.press("[");
    await expect(page).toHaveURL(/[?&]rev=\d+/);
    await expect(instance.state("steps.ship")).toHaveAttribute("data-mark", "active");

    // A saga's timeouts are not in its chart, so the timer is that of an order's wait for its payment.
    await till.placeOrder("order-717");
    await instance.open("order", "order-717");
    await expect(instance.state("completed")).toHaveAttribute("data-mark", "done");
    await instance.open("order", "order-717", "?rev=1");
    await expect(instance.timers).toContainText("after 20 s");
    await expect(instance.timers).toContainText("due");

    await instance.open("fulfil", "order-700", "?rev=1&state=steps.charge");
    await expect(instance.state("steps.reserve")).toHaveAttribute("data-mark", "active");
    await expect(instance.selectedState).toContainText("calls charge");
    await expect(instance.risks).toContainText("reserve now");
    await instance.open("fulfil", "order-700", "?rev=4711");
    await expect(page.getByText("Revision 4711 is not recorded.")).toBeVisible();
  });

  test("let an operator dry-run an action, enter a reason and run it using only the keyboard", async ({
    page,
    instance,
    till,
    world,
  }) => {
    await instance.openBeforeStart("fulfil", "order-701");
    await world.hold("card");
    await till.startSaga("order-701");
    await expect(instance.state("steps.charge")).toHaveAttribute("data-mark", "active");
    await page.keyboard.press("a");
    const { dialog, outcome, reason, submit, kind } = instance.actions;
    await expect(dialog).toBeVisible();
    await expect(page).toHaveURL(/[?&]act=choose/);
    await kind("Terminate").click();
    await expect(outcome).toContainText("Would succeed");
    await expect(submit).toBeDisabled();
    await reason.focus();
    await page.keyboard.type("the customer changed her mind");
    await expect(submit).toBeEnabled();
    await submit.focus();
    await page.keyboard.press("Enter");
    await expect(outcome).toContainText("It ends in charge, without compensation.");
    await expect(outcome).toContainText("Done");
    await page.keyboard.press("Escape");
    await expect(dialog).toBeHidden();
    await expect(page).not.toHaveURL(/act=/);
  });

  test("export the chart as self-contained SVG and PNG files", async ({ page, instance, till }) => {
    await till.startSaga("order-702");
    await instance.openStatechart("fulfil", "order-702");
    await expect(instance.state("completed")).toHaveAttribute("data-mark", "done");
    const save = async (kind: "SVG" | "PNG") => {
      await instance.exportMenu.click();
      const [download] = await Promise.all([
        page.waitForEvent("download"),
        instance.saveAs(kind).click(),
      ]);
      return { name: download.suggestedFilename(), file: await readFile(await download.path()) };
    };
    const svg = await save("SVG");
    const text = svg.file.toString();
    expect(svg.name).toMatch(/^fulfil-order-702-revision-\d+\.svg$/);
    expect(text).toContain("reserve");
    expect(text).not.toMatch(/foreignObject|var\(--|class=|https?:\/\/(?!www\.w3\.org)/);
    // The script is a string, because these files are type-checked without DOM types.
    const shapes = await page.evaluate<readonly [number, number]>(`(() => {
      const parsed = new DOMParser().parseFromString(${JSON.stringify(text)}, "image/svg+xml");
      return [parsed.querySelectorAll("parsererror").length, parsed.querySelectorAll("rect").length];
    })()`);
    expect(shapes[0]).toBe(0);
    expect(shapes[1]).toBeGreaterThan(8);
    const png = await save("PNG");
    expect(png.name).toMatch(/\.png$/);
    expect(png.file.subarray(0, 8).toString("hex")).toBe(PNG_START);
    expect(png.file.length).toBeGreaterThan(10_000);
  });

  test("focus the action dialog's first field, never its Close button", async ({
    page,
    instance,
    till,
  }) => {
    await till.startSaga("order-705");
    await instance.openStatechart("fulfil", "order-705");
    await expect(instance.state("completed")).toHaveAttribute("data-mark", "done");
    await page.keyboard.press("a");
    await expect(instance.actions.more).toBeFocused();
    await page.keyboard.press("Escape");
    await expect(instance.actions.dialog).toHaveCount(0);
    await instance.open("fulfil", "order-705", "?rev=1");
    await instance.act.click(); // on a past step, the action dialog offers to rewind to that step
    await expect(instance.actions.step).toHaveValue("1");
    await instance.open("fulfil", "order-705", "?act=rewind");
    await expect(instance.actions.step).toBeFocused();
    await instance.open("fulfil", "order-705", "?act=cancel"); // cancelling asks only for a reason
    await expect(instance.actions.reason).toBeFocused();
  });

  test("compare two instances, showing where they diverge and the steps that only one took", async ({
    page,
    instance,
    compare,
    till,
  }) => {
    await till.startSaga("order-703");
    await till.startSaga("order-704", { ...orderDetails(), address: UNDELIVERABLE_ADDRESS });
    await instance.openStatechart("fulfil", "order-704");
    await expect(instance.state("failed")).toHaveAttribute("data-mark", "compensated");
    await compare.openInstances("fulfil/order-703", "fulfil/order-704");
    await expect(compare.partingNote).toHaveText("their paths diverge at ship");
    await expect(page.getByRole("row", { name: /^ship/ })).toContainText(/Done.*Failed/);
    await instance.view("Statechart").click();
    await expect(compare.partingNote).toContainText("their paths diverge after steps.ship");
    const [went, undone] = [compare.side("order-703"), compare.side("order-704")];
    await expect(went.locator("[data-state=completed]")).toHaveAttribute("data-difference", "only");
    await expect(undone.locator("[data-state=failed]")).toHaveAttribute("data-difference", "only");
    await expect(went.locator("[data-state='steps.ship']")).not.toHaveAttribute("data-difference");
    await expect(compare.context).toContainText("99999");

    const lastStep = await compare.currentStep.allTextContents();
    await page.keyboard.press("p");
    await expect(page).toHaveURL(/[?&]at=4/);
    await expect.poll(() => compare.currentStep.allTextContents()).not.toEqual(lastStep);
    await page.keyboard.press("[");
    await expect(page).toHaveURL(/[?&]at=3/);
    await expect(went.locator("[data-state='steps.ship']")).toHaveAttribute("data-mark", "active");
    await expect(undone.locator("[data-state='steps.ship']")).toHaveAttribute(
      "data-mark",
      "active",
    );
  });

  test("keep the chart's zoom level, set by keyboard, when the window is resized", async ({
    page,
    instance,
    till,
  }) => {
    await till.startSaga("order-706");
    await instance.openStatechart("fulfil", "order-706");
    await expect(instance.state("completed")).toHaveAttribute("data-mark", "done");
    const fitted = await instance.zoom();
    await page.keyboard.press("+");
    await expect.poll(instance.zoom).toBeGreaterThan(fitted);
    const zoomed = await instance.zoom();
    await page.setViewportSize({ width: 1_200, height: 700 });
    await page.evaluate(
      "new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))",
    );
    expect(await instance.zoom()).toBe(zoomed);
  });

  test("report no differences between chart versions when the machine has only one version", async ({
    compare,
  }) => {
    await compare.openVersions("fulfil");
    await expect(compare.side("Before").locator("[data-state='steps.ship']")).toBeVisible();
    await expect(compare.side("After").locator("[data-state='steps.ship']")).toBeVisible();
    await expect(compare.differences).toContainText("No visible differences.");
  });

  test("highlight the differences between two chart versions on both charts", async ({
    page,
    compare,
    database,
  }) => {
    const states = { idle: { on: { START: "byHand" } }, byHand: {} };
    await database.withEarlierChart(
      "fulfil",
      { id: "fulfil", initial: "idle", states },
      async () => {
        // Retry, because the server caches the list of versions for one second.
        await expect(async () => {
          await compare.openVersions("fulfil");
          await expect(compare.differences).toContainText("byHand", { timeout: 5_000 });
        }).toPass();
        await expect(page.locator("[data-state=byHand]")).toHaveAttribute("data-difference");
        await expect(page.locator("[data-state='steps.ship']")).toHaveAttribute("data-difference");
      },
    );
  });
});
