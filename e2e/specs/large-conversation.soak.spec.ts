import { sized } from "../../packages/core/src/testing/fixtures/soak.ts";
import { expect, test } from "../fixtures/test.ts";

test.describe("a conversation of ten thousand envelopes", () => {
  const LARGE = "large-conversation";
  const ENVELOPES = 10_000;
  /** Limits on the DOM's size, however large the conversation is. */
  const BOXES_MAX = 300;
  const ELEMENTS_MAX = 6_000;

  test.beforeAll(async ({ database }) => {
    await database.recordConversation(LARGE, ENVELOPES);
  });

  test("shows the full envelope count but draws fewer than 300 boxes, in every view and grouping", async ({
    page,
    conversation,
  }) => {
    test.slow(); // the soak loads six pages; other runs load each view and each grouping once
    const groups = ["none", "lane", "type"];
    for (const [at, view] of ["graph", "sequence"].entries()) {
      for (const group of sized(groups.slice(at * 2, at * 2 + 2), groups)) {
        await conversation.open(LARGE, `?view=${view}&group=${group}`);
        await expect(conversation.boxes.first()).toBeVisible();
        await expect(page.getByText(/^10,000 envelopes, 4 services/)).toBeVisible();
        await expect(conversation.counts).toContainText(/\d+ drawn/);
        expect(await conversation.boxes.count(), `${view} by ${group}`).toBeLessThan(BOXES_MAX);
        const elements = await page.locator("*").count();
        expect(elements, `${view} by ${group}`).toBeLessThan(ELEMENTS_MAX);
      }
    }
  });

  test("fetches its graph data only once, using less than 100 bytes per envelope", async ({
    page,
    conversation,
  }) => {
    const sizes: Promise<number>[] = [];
    page.on("response", (response) => {
      if (response.url().includes("conversations.skeleton")) {
        sizes.push(response.body().then(({ length }) => length));
      }
    });
    await conversation.open(LARGE);
    await expect(conversation.boxes.first()).toBeVisible();
    await conversation.view("Sequence").click();
    await expect(conversation.drawing("sequence")).toBeVisible();
    expect(sizes).toHaveLength(1);
    expect(await sizes[0]).toBeLessThan(100 * ENVELOPES);
  });

  test("expands a collapsed group of envelopes when it is clicked, or when the URL points to an envelope inside it", async ({
    page,
    conversation,
  }) => {
    await conversation.open(LARGE, `?view=graph&event=${LARGE}-0`);
    await conversation.more.first().click();
    await expect(page).toHaveURL(/open=/);
    const named = `${LARGE}-7777`;
    await conversation.open(LARGE, `?event=${named}`);
    await expect(conversation.dock).toContainText(named);
    await expect(conversation.selected).toBeVisible();
    await expect(conversation.counts).toContainText("causes not found");
  });
});
