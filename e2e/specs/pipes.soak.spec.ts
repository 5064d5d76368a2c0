import { expect, test } from "../fixtures/test.ts";

const LATER = "?delayMs=3600000&key=e2e-reminder";

test("the queues page shows workers and timers, and lists an event scheduled over HTTP until the CLI cancels it", async ({
  pipes,
  page,
  testStack,
  database,
  commandLine,
}) => {
  const pid = await database.workerPid();
  await pipes.open();
  await expect(pipes.worker(pid)).toContainText("64 of 64");
  await expect(pipes.worker(pid)).toContainText("alive");
  await expect(pipes.timers).toContainText("Scheduled events0");

  const event = { specversion: "1.0", id: "later-1", source: "/e2e", subject: "order-470" };
  const answer = await page.request.post(`${testStack.url}/api/events/commands${LATER}`, {
    headers: {
      authorization: `Bearer ${testStack.ingestToken}`,
      "content-type": "application/cloudevents+json",
    },
    data: { ...event, type: "shop.order.place" },
  });
  expect(answer.status()).toBe(202);
  await pipes.open();
  await expect(pipes.timers).toContainText("Scheduled events1 · next");

  expect(await commandLine.listScheduled()).toEqual(["e2e-reminder"]);
  await commandLine.cancelScheduled("commands", "e2e-reminder");
  await pipes.open();
  await expect(pipes.timers).toContainText("Scheduled events0");
});

test("the queues page switches between hour, day and week ranges, and does not draw missing samples as zero", async ({
  pipes,
  page,
}) => {
  await pipes.open();
  await expect(pipes.backlog).toContainText("last 1 h");
  await pipes.lookBack("7 d");
  await expect(page).toHaveURL(/range=7d/);
  await expect(pipes.backlog).toContainText("last 7 d, peak per 4 h");
  await expect(pipes.backlog).toContainText(/No sample was recorded in \d+ of the 41 spans of 4 h/); // the test stack has not run that long
  await expect(pipes.outbox).toBeVisible();
  await page.reload();
  await expect(pipes.backlog).toContainText("last 7 d");
  await pipes.lookBack("24 h");
  await expect(pipes.backlog).toContainText(/No sample was recorded in \d+ of the 23 hours/);
});

test("the queues page can pause a schedule or run it now, and the audit log shows the reason given", async ({
  pipes,
  page,
  database,
}) => {
  const act = async (button: string, verb: string) => {
    await page.getByRole("button", { name: button }).click();
    const dialog = page.getByRole("dialog");
    await expect(dialog.getByRole("button", { name: verb, exact: true })).toBeDisabled();
    await dialog.getByRole("textbox").fill("year-end check");
    await dialog.getByRole("button", { name: verb, exact: true }).click();
    await expect(dialog).toBeHidden();
  };
  await database.withSchedule("yearly", async () => {
    await pipes.open();
    const schedules = page.getByRole("region", { name: "Schedules" });
    await expect(schedules).toContainText(/publishes tick.*-01-01 00:00/);

    await act("Pause yearly", "Pause");
    await expect(schedules).toContainText("Paused");
    await act("Run now: yearly", "Run now");
    await expect(schedules).toContainText(/published\s*manual/);
  });
  await page.goto("/audit");
  await expect(page.getByRole("row", { name: /run a schedule now/ })).toContainText(
    "year-end check",
  );
});
