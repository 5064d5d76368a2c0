import { seriousViolations } from "../fixtures/axe.ts";
import { expect, test } from "../fixtures/test.ts";

const ORDER = "paused-1";

test("an operator pauses a step, an order waits for it, and a second tab on a phone resumes it", async ({
  page,
  pipes,
  till,
  world,
}) => {
  const requests = async () => (await world.calls(ORDER)).map(({ operation }) => operation);
  const phone = await page.context().newPage();
  const rowOn = (tab: typeof page) =>
    tab
      .getByRole("table", { name: "Outages and pauses" })
      .getByRole("row")
      .filter({ hasText: "fulfil/ship" });
  await phone.setViewportSize({ width: 390, height: 800 });
  await phone.emulateMedia({ colorScheme: "dark" });
  await phone.goto("/machines/fulfil");
  await expect(rowOn(phone)).toContainText("Available");

  await pipes.open();
  await page.getByRole("button", { name: "Show all services" }).click();
  await page.getByRole("button", { name: "Pause fulfil/ship" }).click();
  await page.getByLabel(/^Until/).fill("2020-01-01T00:00");
  await page.getByLabel(/^Reason/).fill("<b>carrier</b> maintenance");
  await page.getByRole("button", { name: "Pause", exact: true }).click();
  await expect(page.getByRole("dialog")).toContainText("must end in the future");
  await page.getByLabel(/^Until/).fill("2099-01-01T00:00");
  try {
    await page.getByRole("button", { name: "Pause", exact: true }).click();
    await expect(rowOn(phone)).toContainText(/Paused.*<b>carrier<\/b> maintenance/);
    await page.waitForTimeout(2_000); // workers obey a pause within two seconds
    await till.startSaga(ORDER);
    await expect(rowOn(page).getByRole("cell").nth(2)).toHaveText("1", { timeout: 30_000 });
    expect(await requests()).toEqual(["warehouse/reservations", "card/captures"]);
    expect(await seriousViolations(phone)).toEqual([]);

    await page.getByRole("button", { name: "Resume fulfil/ship" }).click();
    await phone.getByRole("button", { name: "Resume fulfil/ship" }).click();
    await phone.getByRole("button", { name: "Resume", exact: true }).click();
    await expect(page.getByRole("dialog")).toContainText("The pause has already ended.");
    await expect.poll(requests).toContain("carrier/shipments");
  } finally {
    // Other specs ship orders on the same stack.
    await page.request.post("/api/trpc/services.resume", {
      headers: { origin: new URL(page.url()).origin },
      data: { json: { name: "fulfil/ship" } },
    });
  }
});
