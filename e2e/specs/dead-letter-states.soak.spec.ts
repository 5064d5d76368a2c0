import { expect, test } from "../fixtures/test.ts";
import { tillEvent } from "../fixtures/till.ts";

const SUBJECT = "states-1";

test.describe("the dead letter and replay job pages", () => {
  test.describe.configure({ timeout: 300_000 }); // each test loads several pages, possibly on a slow machine
  test("show their empty and not-found states", async ({ page, letters, job, commandLine }) => {
    await commandLine.resolveLetters("left by specs before"); // earlier specs may have left open dead letters
    await letters.open("?q=never-there");
    await expect(page.getByText("No matching dead letters.")).toBeVisible();
    await page.getByRole("button", { name: "Clear filters" }).last().click();
    await expect(letters.empty).toBeVisible();
    await job.openList();
    await expect(page.getByText("No replay jobs yet.")).toBeVisible();
    await job.open("no-such-job");
    await expect(page.getByText("Replay job not found.")).toBeVisible();
    await page.goto("/dead-letters/no-such-letter");
    await expect(page.getByText("Dead letter not found.")).toBeVisible();
    await letters.open("?selection=no-such-selection");
    await expect(page.getByText("Selection not found.")).toBeVisible();
  });

  test("are read-only for a viewer, and show a read-only notice", async ({
    page,
    letters,
    letter,
    till,
    database,
    commandLine,
  }) => {
    await till.postEvent(tillEvent("shop.order.plaec", SUBJECT, {}));
    await letters.open();
    await expect(letters.link(SUBJECT)).toBeVisible({ timeout: 60_000 });
    await database.withRole("viewer", async () => {
      await letters.open();
      await expect(letters.link(SUBJECT)).toBeVisible();
      await expect(letters.table.getByRole("checkbox")).toHaveCount(0);
      await letters.link(SUBJECT).click();
      await expect(
        page.getByText("The role viewer may not dry-run, replay or resolve dead letters."),
      ).toBeVisible();
      await expect(letter.replay).toHaveCount(0);
      await expect(page.getByRole("button", { name: "Add note" })).toHaveCount(0);
    });
    const [id = ""] = new URL(page.url()).pathname.split("/").slice(-1);
    await commandLine.resolveLetter(id, "a test's own");
  });
});
