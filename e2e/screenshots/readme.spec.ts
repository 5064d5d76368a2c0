import path from "node:path";
import { ADMIN } from "../fixtures/people.ts";
import { ownStack } from "../fixtures/start-stack.ts";
import { expect, test } from "../fixtures/test.ts";
import { ROOT } from "../fixtures/test-stack.ts";

test.use(ownStack([]));

// Only the demo's own traffic places orders, and the test does nothing that a reader would not do.
test("takes the pictures of the README and the manual as `npm start` shows them", async ({
  page,
  account,
  shell,
  choreography,
  instance,
  letters,
  letter,
  asyncapi,
  testStack,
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

  await shell.place("Choreography").click();
  await choreography.find.fill("order-47");
  await page.keyboard.press("Enter");
  // The carrier collects the parcel after 30 seconds, and delivers it a minute later.
  await expect(choreography.path("order-47")).toContainText(/Next:\s*parcel\.delivered/, {
    timeout: 90_000,
  });
  await expect(choreography.place("service", "carrier")).toBeInViewport();
  await take("order-map");

  await page.goto("/subjects/order-42");
  await shell.untilReady();
  await expect(page.getByText("card answered 503").first()).toBeVisible();
  await take("subject");

  await letters.open();
  await letters.link("order-42").click();
  await expect(letter.verdict).toContainText("Would be retried");
  await take("dead-letter");

  await instance.open("purchase", "order-44");
  await expect(instance.node("reserve")).toContainText("Undone");
  await expect(instance.row("ship")).toContainText("No effect");
  await take("saga");

  await asyncapi.open("payment");
  await asyncapi.operation("payment.captured").click();
  await expect(asyncapi.messageTitle).toHaveText("payment.captured");
  await expect(asyncapi.valid).toBeVisible();
  await take("asyncapi");

  await page.goto("/");
  await expect(page.getByText("purchase › charge").first()).toBeVisible({ timeout: 90_000 });
  await page.getByRole("button", { name: /^Retry .*capturePayment/ }).click();
  await expect(page.getByText("Would call")).toBeVisible();
  await take("incidents");
});
