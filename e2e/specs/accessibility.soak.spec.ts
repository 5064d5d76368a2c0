import type { Page } from "@playwright/test";
import { sized } from "../../packages/core/src/testing/fixtures/soak.ts";
import { seriousViolations } from "../fixtures/axe.ts";
import { consoleRoutes, matchesConsoleRoute } from "../fixtures/console-routes.ts";
import { test as base, expect } from "../fixtures/test.ts";
import { adminSession } from "../fixtures/test-stack.ts";
import { orderDetails } from "../fixtures/till.ts";
import type { AsyncapiPage } from "../pages/asyncapi-page.ts";
import type { Shell } from "../pages/shell.ts";

/** These tests only read, so they share a page and its cache of compiled scripts. */
const test = base.extend<object, { sharedPage: Page }>({
  sharedPage: [
    async ({ browser, testStack }, use, { project }) => {
      const storageState = adminSession(testStack.dataDir);
      const context = await browser.newContext({
        baseURL: testStack.url,
        viewport: project.use.viewport,
        storageState,
      });
      await use(await context.newPage());
      await context.close();
    },
    { scope: "worker" },
  ],
  page: async ({ sharedPage }, use) => {
    await sharedPage.emulateMedia({ colorScheme: "light" });
    await use(sharedPage);
    sharedPage.removeAllListeners("console");
  },
});

const ORDER = "order-460";
const MISTYPED = "order-461";
/** A URL for every page, and for each view that looks different. */
const ADDRESSES = [
  "/",
  "/instances",
  "/instances?status=done&machine=nobody",
  `/instances/order/${ORDER}`,
  `/instances/order/${ORDER}?rev=1`,
  `/instances/order/${ORDER}?state=completed`,
  `/instances/order/${ORDER}?rev=1&act=rewind`,
  "/instances/order/order-nobody-placed",
  `/subjects/${ORDER}`,
  "/subjects/order-nobody-placed",
  "/machines/order",
  "/compare",
  `/compare?a=order/${ORDER}&b=order/${ORDER}`,
  "/compare?machine=order",
  "/conversations",
  `/conversations/till-${ORDER}`,
  `/conversations/till-${ORDER}?view=sequence`,
  `/conversations/till-${ORDER}?event=${ORDER}`,
  "/conversations/no-such-conversation",
  "/machines",
  "/docs/tutorial",
  "/failed-sagas",
  "/retrying",
  "/choreography",
  "/choreography?at=machine:payment",
  "/choreography?view=table",
  `/choreography?subject=${ORDER}&findings=1`,
  "/dead-letters",
  "/dead-letters?state=resolved&q=nothing-like-it",
  "/dead-letters/no-such-letter",
  "/asyncapi",
  "/asyncapi/order",
  "/asyncapi/no-such-machine",
  "/asyncapi/-/system/shop",
  "/asyncapi/-/type/payment.captured",
  "/asyncapi/-/import/parcel-notes",
  "/asyncapi/-/viewer/machine/order",
  "/replay-jobs",
  "/replay-jobs/no-such-job",
  "/alerts",
  "/pipes",
  "/audit",
  "/settings",
  "/settings/account",
  "/settings/users",
  "/settings/roles",
  "/settings/tokens",
  "/settings/channels",
  "/settings/retention",
  "/settings/erasure",
  "/settings/redaction",
  "/settings/keys",
  `/search?q=${ORDER}`,
  "/search?q=nothing-is-called-this",
  "/no-such-page",
  "/sign-in",
  "/welcome?token=used",
  "/register",
  "/link",
];
/** A dead letter's page has its own test, because its id is not known in advance. */
const LETTER_ROUTE = "/dead-letters/some-letter";
/** Pages without the console's shell follow the system theme only when they load. */
const PAGES_WITHOUT_SHELL = [
  "/sign-in",
  "/welcome?token=used",
  "/register",
  "/link",
  "/no-such-page",
];

const THEMES = ["light", "dark"] as const;
type Theme = (typeof THEMES)[number];

/** The soak checks every URL in both themes. Other runs check each page's first URL, in alternating themes. */
const CHECKS = sized<readonly { address: string; themes: readonly Theme[] }[]>(
  firstAddressOfEachPage().map((address, at) => ({
    address,
    themes: [at % 2 === 0 ? "light" : "dark"],
  })),
  ADDRESSES.map((address) => ({ address, themes: THEMES })),
);

function firstAddressOfEachPage(): readonly string[] {
  const routes = consoleRoutes();
  return ADDRESSES.filter((address) => {
    const own = routes.filter((route) => matchesConsoleRoute(address, route));
    const isFirst = (route: string) =>
      ADDRESSES.find((one) => matchesConsoleRoute(one, route)) === address;
    return own.length === 0 || own.some(isFirst);
  });
}

const IMPORTED = `asyncapi: 3.0.0
info: { title: Parcel notes, version: "1" }
channels:
  notes: { address: notes, messages: { noted: { name: parcel.noted } } }
operations:
  tell: { action: send, channel: { $ref: "#/channels/notes" } }
`;

/**
 * Collect content security policy violations. Ignores the AsyncAPI viewer's frame, whose stricter policy axe itself
 * violates.
 */
function collectCspViolations(page: Page): readonly string[] {
  const refused: string[] = [];
  page.on("console", (message) => {
    const isFrames = message.text().includes("/asyncapi-viewer/");
    if (!isFrames && /content security policy/i.test(message.text())) refused.push(message.text());
  });
  return refused;
}

test.describe("accessibility", () => {
  test.beforeAll(async ({ till }) => {
    await till.placeOrder(ORDER, ORDER); // a fixed event id, so that repeats create only one order
    await till.postEvent({
      id: MISTYPED,
      type: "shop.order.plcae",
      subject: MISTYPED,
      correlationid: `till-${MISTYPED}`,
      data: orderDetails(),
    });
  });

  test("the URLs that this suite checks cover every console page", () => {
    const missing = consoleRoutes().filter(
      (route) =>
        ![...ADDRESSES, LETTER_ROUTE].some((address) => matchesConsoleRoute(address, route)),
    );
    expect(missing, "name an address of each page in this spec").toEqual([]);
  });

  for (const { address, themes } of CHECKS) {
    test(`${address} fits the window, and has no serious violations in the ${themes.join(" or ")} theme`, async ({
      page,
      shell,
      asyncapi,
    }) => {
      const refused = collectCspViolations(page);
      if (address.includes("/import/")) await importOnce(asyncapi);
      await page.goto(address);
      await checkThemes(page, shell, themes, PAGES_WITHOUT_SHELL.includes(address));
      expect(await shell.cutOff(), "what does not fit the window").toEqual([]);
      expect(refused, "what the page's own policy keeps from it").toEqual([]);
    });
  }

  test("a dead letter's page has no serious violations in the light or dark theme", async ({
    page,
    shell,
    letters,
  }) => {
    await letters.open();
    await letters.link(MISTYPED).click();
    await expect(page.getByRole("heading", { level: 1 })).toContainText("no route matches");
    await checkThemes(page, shell, THEMES, false);
  });

  test("the public pages, which need no sign-in, have no serious violations", async ({
    page,
    asyncapi,
    testStack,
  }) => {
    await page.goto("/asyncapi");
    await asyncapi.openToPublic.click();
    await expect(asyncapi.publicPages).toBeVisible();
    try {
      for (const file of ["index.html", "machine/payment.html"]) {
        await page.emulateMedia({ colorScheme: "light" });
        const answer = await page.goto(`${testStack.url}/public/asyncapi/${file}`);
        expect(answer?.status()).toBe(200);
        expect(await seriousViolations(page)).toEqual([]);
        await page.emulateMedia({ colorScheme: "dark" });
        expect(await seriousViolations(page)).toEqual([]);
      }
    } finally {
      await page.goto("/asyncapi");
      await asyncapi.closePublic.click();
      await expect(asyncapi.openToPublic).toBeVisible();
    }
  });

  test("the dialogs that open over a page have no serious violations", async ({ page, shell }) => {
    await page.goto("/asyncapi");
    await shell.untilReady();
    await page.keyboard.press("?");
    await expect(shell.keys).toBeVisible();
    expect(await seriousViolations(page)).toEqual([]);
    await page.keyboard.press("Escape");
    await page.keyboard.press("/");
    await page.keyboard.type("order");
    await expect(shell.paletteOptions.first()).toBeVisible();
    expect(await seriousViolations(page)).toEqual([]);
    await page.keyboard.press("Escape");
    await page.getByRole("button", { name: "Import a document" }).click();
    await expect(page.getByRole("dialog", { name: "Import a document" })).toBeVisible();
    expect(await seriousViolations(page)).toEqual([]);
  });
});

async function importOnce(asyncapi: AsyncapiPage): Promise<void> {
  await asyncapi.import(IMPORTED, "parcel-notes");
  await expect(asyncapi.title).toHaveText("Parcel notes");
}

async function checkThemes(
  page: Page,
  shell: Shell,
  themes: readonly Theme[],
  isBare: boolean,
): Promise<void> {
  for (const theme of themes) {
    await page.emulateMedia({ colorScheme: theme, reducedMotion: "reduce" });
    if (isBare) await page.reload();
    else await expect(shell.theme).toHaveAttribute("data-theme", theme);
    await expect(shell.loading).toHaveCount(0);
    expect(await seriousViolations(page), theme).toEqual([]);
  }
}
