import { expect, test } from "../fixtures/test.ts";

const ORDER = "order-7391";

test("a cancelled saga waits for its running call, then refunds the card and does not ship", async ({
  page,
  instance,
  till,
  world,
}) => {
  await instance.openBeforeStart("fulfil", ORDER);
  await world.hold("card");
  await till.startSaga(ORDER);
  await expect(instance.state("steps.charge")).toHaveAttribute("data-mark", "active");

  const { kind, outcome, reason, compensate } = instance.actions;
  await instance.act.click();
  await kind("Cancel and compensate").click();
  await expect(outcome).toContainText("Compensates 'charge' (if it succeeds), then 'reserve'");
  await reason.fill("the customer changed her mind");
  await compensate.click();
  await expect(outcome).toContainText("In progress");
  await page.keyboard.press("Escape");
  await expect(instance.diagnosis).toContainText("Its cancellation was requested");

  await world.release("card");
  await expect(instance.diagnosis).toContainText("fulfil was cancelled");
  const calls = await world.calls(ORDER);
  const done = calls.filter(({ carriedOut }) => carriedOut > 0).map(({ operation }) => operation);
  expect(done.filter((operation) => operation !== "mail/messages")).toEqual([
    "warehouse/reservations",
    "card/captures",
    "card/refunds",
    "warehouse/releases",
  ]);
});
