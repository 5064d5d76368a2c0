import type { Page } from "@playwright/test";
import { expect, test } from "../fixtures/test.ts";

const SUBJECT = "order-4710";
const DESKTOP = { width: 1440, height: 900 };

/** The rendered size of the smallest text in the page's graphs; 0 while there is none. */
const SMALLEST_LABEL = `(() => {
  const sizes = [...document.querySelectorAll(".react-flow__viewport")].flatMap((viewport) => {
    const zoom = new DOMMatrix(getComputedStyle(viewport).transform).a;
    return [...viewport.querySelectorAll("*")]
      .filter((element) => [...element.childNodes].some((node) => node.nodeType === 3 && node.data.trim()))
      .map((element) => Number.parseFloat(getComputedStyle(element).fontSize) * zoom);
  });
  return sizes.length === 0 ? 0 : Math.min(...sizes);
})()`;

/** Buttons and fields that extend past the right edge of the window. */
const CUT_OFF = `[...document.querySelectorAll("main :is(a, button, textarea, input), dialog :is(button, textarea, input)")]
  .filter((element) => !element.closest(".react-flow, .overflow-x-auto") && element.getBoundingClientRect().right > innerWidth)
  .map((element) => element.textContent || element.outerHTML)`;

/** The boxes of the page's drawings that are not wholly inside their canvas. */
const OUTSIDE = `(() => {
  const boxes = [...document.querySelectorAll(".react-flow :is(.react-flow__node, .placed-leaf)")];
  return boxes.length === 0 ? ["nothing is drawn"] : boxes.filter((box) => {
    const [own, canvas] = [box, box.closest(".react-flow")].map((element) => element.getBoundingClientRect());
    return own.left < canvas.left - 1 || own.right > canvas.right + 1 || own.top < canvas.top - 1 || own.bottom > canvas.bottom + 1;
  }).map((box) => box.textContent);
})()`;

const expectWhole = (page: Page) => expect.poll(() => page.evaluate(OUTSIDE)).toEqual([]);
const expectReadable = (page: Page) =>
  expect.poll(() => page.evaluate<number>(SMALLEST_LABEL)).toBeGreaterThanOrEqual(11);

test("drawings open whole, a chart's labels are at least 11 px on a desktop, and the pages for replaying a dead letter fit a phone screen", async ({
  page,
  shell,
  instance,
  letters,
  letter,
  bulk,
  job,
  till,
  world,
  commandLine,
  database,
}) => {
  await world.change({ card: { down: true } });
  try {
    await till.placeOrder(SUBJECT);
    await letters.open(`?q=${SUBJECT}&since=15m`);
    await expect(letters.link(SUBJECT)).toBeVisible({ timeout: 60_000 });
    await expect(page.getByRole("region", { name: "Causes" })).toContainText("Card answered 503");

    for (const path of [
      `/instances/order/${SUBJECT}`,
      "/compare?machine=fulfil",
      "/choreography",
    ]) {
      await page.goto(path);
      await expectWhole(page);
    }
    await expect(page.locator(".react-flow__node [data-place='machine:order']")).toBeInViewport();
    await expect(page.locator(".react-flow__edge [data-arrow]").first()).toBeAttached();

    await page.setViewportSize(DESKTOP);
    await page.goto(`/instances/order/${SUBJECT}`);
    await expectWhole(page);
    await expectReadable(page);

    await test.step("only the content area scrolls in a narrow window", async () => {
      await page.setViewportSize({ width: 800, height: 600 });
      for (const path of ["/", `/instances/payment/${SUBJECT}`, "/instances", "/pipes"]) {
        await page.goto(path);
        await expect(page.getByRole("heading", { level: 1 })).toBeVisible();
        await expect(shell.loading).toHaveCount(0);
        expect(await shell.documentScroll(), path).toBe(0);
      }
    });

    await test.step("the list of incidents links to an instance that is on hold, and its page does not say that it will continue", () =>
      database.withHeldVersion("payment", "its logic is missing", async () => {
        await page.goto("/");
        const needs = page.getByRole("region", { name: "Needs a person" });
        const held = needs.getByRole("listitem").filter({ hasText: "held because" });
        await expect(held).toContainText(/of payment (is|are) held because its logic is missing/);
        await held.getByRole("link").click();
        await expect(page.getByRole("note")).toContainText("This instance is held on the chart");
      }));

    await page.setViewportSize({ width: 390, height: 844 });
    const expectFitting = async () => {
      expect(await shell.overflow()).toBe(0);
      expect(await page.evaluate(CUT_OFF)).toEqual([]);
    };
    await instance.open("payment", SUBJECT);
    await expectWhole(page);
    await instance.chart.scrollIntoViewIfNeeded();
    await expect(instance.tokens.first()).toBeInViewport({ ratio: 0.9 });

    expect(
      await instance.answers
        .locator("div")
        .evaluateAll((all) => all.filter((it) => it.scrollWidth > it.clientWidth).length),
    ).toBe(0);

    await letters.open(`?q=${SUBJECT}`);
    await letters.link(SUBJECT).click();
    await expect(letter.verdict).toContainText("Would be retried");
    await expectWhole(page);
    await expectFitting();

    await page.goBack();
    await letters.chooseEverything();
    await expectFitting();
    await letters.act("Replay…");
    await bulk.advanced.click();
    await bulk.first.fill("0");
    await bulk.dialog.getByLabel(/^Pause above/).fill("100");
    await bulk.reason.fill("the card service is still down");
    await expectFitting();
    await bulk.confirm(/^Retry 1 capturePayment call$/).click();
    await expect(job.state("Failed")).toBeVisible({ timeout: 60_000 });
    await expect(job.letters).toContainText("card answered 503");
    await expectFitting();
  } finally {
    await world.change({ card: { down: false } });
    await commandLine.resolveLetters("a test's own");
  }
});

test.describe("with the browser in the Berlin time zone", () => {
  test.use({ timezoneId: "Europe/Berlin" });

  test("switching the console to UTC by keyboard converts times, including those in filters, and persists after a reload", async ({
    page,
    letters,
  }) => {
    await letters.open("?from=2026-01-15T08:00:00.000Z");
    const from = page.getByLabel("From", { exact: true });
    const zone = page.getByRole("button", { name: /^Time zone/ });
    await expect(zone).toContainText(/CES?T/);
    await expect(from).toHaveValue("2026-01-15T09:00");
    await zone.press("ArrowDown");
    await expect(page.getByRole("menuitemcheckbox", { name: "Europe/Berlin" })).toBeFocused();
    await page.keyboard.press("ArrowDown");
    await expect(page.getByRole("menuitemcheckbox", { name: "UTC" })).toBeFocused();
    await page.keyboard.press("Enter");
    await expect(from).toHaveValue("2026-01-15T08:00");
    await from.fill("2026-01-15T10:30");
    await expect(page).toHaveURL(/from=2026-01-15T10%3A30%3A00.000Z/);
    await page.reload();
    await expect(zone).toContainText("UTC");
  });
});

test("the console's status indicator shows 'Not live' while data cannot be loaded", async ({
  page,
  shell,
  database,
}) => {
  await database.withoutTable("letter_tally", async () => {
    // Poll until the query fails, because the server caches the previous test's result for one second.
    await expect
      .poll(async () => (await page.request.get("/api/trpc/shell.counts")).status())
      .toBeGreaterThanOrEqual(500);
    await page.goto("/settings");
    await expect(shell.liveness).toHaveText("Not live");
    await expect(page.getByText("The console cannot load data.")).toBeVisible();
  });
});
