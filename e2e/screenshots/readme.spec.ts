import path from "node:path";
import { ADMIN } from "../fixtures/people.ts";
import { expect, test } from "../fixtures/test.ts";
import { ROOT } from "../fixtures/test-stack.ts";
import { orderDetails, tillEvent } from "../fixtures/till.ts";

test("takes the README's pictures of the demo's orders 42 and 47", async ({
  page,
  account,
  shell,
  choreography,
  letters,
  letter,
  asyncapi,
  testStack,
  till,
  world,
}) => {
  const take = async (name: string) => {
    await expect(shell.theme).toHaveAttribute("data-theme", "light");
    await expect(shell.loading).toHaveCount(0);
    await page.screenshot({ path: path.join(ROOT, "docs/images", `${name}.light.png`) });
  };
  await page.emulateMedia({ colorScheme: "light", reducedMotion: "reduce" });
  await page.goto(testStack.welcomeUrl);
  await account.createAdmin(ADMIN);
  await expect(shell.person).toBeVisible();

  await world.calm();
  const ids = { orderId: "order-47", paymentId: "payment-47", shipmentId: "shipment-47" };
  await till.postEvent(tillEvent("shop.sale.open", "order-47", { ...orderDetails(), ...ids }));
  // The page's least height, at which the path fills the map.
  await page.setViewportSize({ width: 1_360, height: 644 });
  await page.goto("/choreography?subject=order-47");
  // The carrier collects the parcel after 30 seconds.
  await expect(choreography.path("order-47")).toContainText(/Next:\s*parcel\.delivered/, {
    timeout: 60_000,
  });
  // Drag the edge of the shop's other flows out of view.
  await page.mouse.move(400, 460);
  await page.mouse.down();
  await page.mouse.move(400, 400, { steps: 30 });
  await page.mouse.up();
  await expect(choreography.place("machine", "warehouse")).not.toBeInViewport();
  await take("order-map");
  await page.setViewportSize({ width: 1_440, height: 900 });

  // A completed order gives the contract its example.
  await till.placeOrder("order-40");
  await page.goto("/choreography?subject=order-40");
  await expect(choreography.path("order-40")).toContainText("payment.captured");
  await world.change({ card: { down: true } });
  await till.placeOrder("order-42");
  await letters.open();
  await letters.link("order-42").click({ timeout: 60_000 });
  await expect(letter.verdict).toContainText("Would be retried");
  await take("dead-letter");

  await page.goto("/subjects/order-42");
  await shell.untilReady();
  await expect(page.getByText("card answered 503").first()).toBeVisible();
  await take("subject");

  await asyncapi.open("payment");
  await asyncapi.operation("payment.captured").click();
  await expect(asyncapi.messageTitle).toHaveText("payment.captured");
  await expect(asyncapi.valid).toBeVisible();
  await take("asyncapi");
});
