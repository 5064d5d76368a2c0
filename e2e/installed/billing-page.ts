import { type Browser, expect, type Page } from "@playwright/test";

const SLOW = { timeout: 60_000 };

/** A running billing example. */
export interface BillingSite {
  readonly url: string;
  /** Stop the accounts service, and return a function that starts it again. */
  stopAccounts(): Promise<() => Promise<unknown>>;
}

/** Subscribe and cancel in a browser, which must follow each step without loading the page or its stream again. */
export async function checkProgressPage(browser: Browser, site: BillingSite): Promise<void> {
  const page = await browser.newPage();
  const streams: string[] = [];
  page.on("request", (request) => {
    if (request.resourceType() === "eventsource") streams.push(request.url());
  });
  const subscribe = async (email: string): Promise<void> => {
    await page.goto(site.url, { waitUntil: "networkidle" });
    await page.getByLabel("Email").fill(email);
    await page.getByRole("button", { name: "Subscribe" }).click();
  };
  try {
    const startAccounts = await site.stopAccounts();
    await subscribe("live@example.com");
    await expectPage(page, "Setting up", ["Done", "In progress", "Not started", "Not started"]);
    await startAccounts();
    await expectPage(page, "You are subscribed", ["Done", "Done", "Done", "In progress"]);
    await page.getByRole("button", { name: "Cancel and refund" }).click();
    await expectPage(page, "is cancelled", ["Undone", "Undone", "Undone", "Stopped"]);
    expect(streams).toHaveLength(1);
    expect(await (await page.request.get(streams[0] ?? "")).text()).not.toContain("live@");

    await subscribe("declined-live@example.com");
    await expectPage(page, "could not", ["Failed", "Not started", "Not started", "Not started"]);

    await page.goto(`${site.url}/progress/unknown`);
    await expectPage(page, "We cannot show this subscription", []);
  } finally {
    await page.close();
  }
}

async function expectPage(page: Page, heading: string, statuses: readonly string[]): Promise<void> {
  await expect(page.getByRole("heading")).toContainText(heading, SLOW);
  await expect(page.getByRole("listitem").locator("span")).toHaveText(statuses, SLOW);
}
