import { setTimeout } from "node:timers/promises";
import type { Page } from "@playwright/test";
import { expect, test } from "../fixtures/test.ts";
import type { Shell } from "../pages/shell.ts";

const ORDER = "order-460";
test.describe("themes and keyboard shortcuts", () => {
  test.beforeEach(async ({ till }) => {
    await till.placeOrder(ORDER, ORDER); // a fixed event id, so that running this before each test creates only one order
  });

  test("pressing ? lists the shortcuts, and the shortcuts navigate between pages", async ({
    page,
    shell,
  }) => {
    await page.goto("/");
    await shell.untilReady();
    await page.keyboard.press("?");
    await expect(shell.keys).toBeVisible();
    await expect(shell.keys).toContainText("next theme");
    await page.keyboard.press("Escape");
    await expect(shell.keys).toBeHidden();

    await goBy(page, shell, "g i", "Instances");
    await goBy(page, shell, "g c", "Conversations");
    await goBy(page, shell, "g m", "Choreography");
    await goBy(page, shell, "g d", "Dead letters");
    await goBy(page, shell, "g a", "AsyncAPI");
    await goBy(page, shell, "g p", "Queues and workers");
    await goBy(page, shell, "g o", "Incidents");

    await shell.chooseTheme("Light");
    await expect(shell.theme).toHaveAttribute("data-theme", "light");
    await page.keyboard.press("t");
    await expect(shell.theme).toHaveAttribute("data-theme", "dark");
    await page.reload();
    await expect(shell.theme).toHaveAttribute("data-theme", "dark");

    await page.goto("/instances");
    await expect(page.getByRole("row").nth(1)).toBeVisible();
    await page.keyboard.press("j");
    await page.keyboard.press("Enter");
    await expect(page).toHaveURL(/\/instances\/[\w-]+\/[\w-]+$/); // any subject matches, because the newest one depends on the other specs
  });

  test("on a phone, the navigation is a menu that closes when a page is chosen", async ({
    page,
    shell,
  }) => {
    await page.goto("/");
    await shell.untilReady();
    await page.setViewportSize({ width: 390, height: 844 });
    await expect(shell.place("Runtime")).toBeHidden();
    await shell.menuButton.click();
    await shell.place("Runtime").click();
    await expect(shell.menu).toBeHidden();
    await shell.tab("Alerts").click();
    await expect(shell.currentPage).toHaveText("Alerts");
  });

  test("a stored theme applies from the first frame, even if the page's scripts do not load", async ({
    page,
  }) => {
    await page.addInitScript(`
      localStorage.setItem("sagascope.theme", "dark");
      window.firstTheme = new Promise(function onFrame(resolve) {
        requestAnimationFrame(() =>
          document.body ? resolve(document.documentElement.dataset.theme) : onFrame(resolve));
      })`);
    await page.route("**/*.js", (route) => route.abort());
    // Delay the style sheets and load five times to expose a race: if the theme script were in the body, it would run
    // after the first frame in about two of three loads.
    await page.route("**/*.css", (route) => setTimeout(300).then(() => route.continue()));
    for (let load = 0; load < 5; load++) {
      await page.goto("/settings");
      expect(await page.evaluate("window.firstTheme")).toBe("dark");
    }
  });
});

async function goBy(page: Page, shell: Shell, keys: string, place: string): Promise<void> {
  for (const key of keys.split(" ")) await page.keyboard.press(key);
  await expect(shell.currentPage).toContainText(place);
}
