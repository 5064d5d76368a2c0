import type { Page } from "@playwright/test";
import type { ByKeys } from "../fixtures/by-keys.ts";
import { expect, test } from "../fixtures/test.ts";
import type { InstancePage } from "../pages/instance-page.ts";

/** No other spec has subjects that begin so. */
const OWN = "order-737";
const [RESUMED, SKIPPED, CALLED_OFF, REWOUND] = [`${OWN}1`, `${OWN}2`, `${OWN}3`, `${OWN}4`];
/** Four tries with growing waits come before a call gives up. */
const GIVEN_UP = { timeout: 60_000 };

/** Choose an action, fill it in, see its dry run, give a reason and have it done. */
async function act(
  { page, keys, instance }: { page: Page; keys: ByKeys; instance: InstancePage },
  name: string,
  fillIn: () => Promise<void> = async () => undefined,
) {
  const { dialog, kind, dryRun, outcome, reason, doIt } = instance.actions;
  await keys.press(instance.act);
  await keys.press(kind(name));
  await fillIn();
  await keys.press(dryRun);
  await expect(outcome).toBeFocused();
  await expect(outcome).toContainText(name === "Resume" ? "Would retry the call" : "Would succeed");
  await keys.write(reason, "agreed on the phone");
  await keys.press(doIt);
  await expect(outcome).toContainText("Done");
  await expect(outcome).toBeFocused();
  await page.keyboard.press("Escape");
  await expect(dialog).toBeHidden();
}

test.describe("an operator without a mouse", () => {
  test.afterAll(({ database }) => database.closeLetters(OWN));

  test("resumes a call that gave up, answers one by hand, and calls an order off", async ({
    page,
    keys,
    instance,
    till,
    world,
    database,
  }) => {
    const hands = { page, keys, instance };
    await world.change({ card: { down: true } });
    for (const order of [RESUMED, SKIPPED, CALLED_OFF]) await till.placeOrder(order);
    await expect
      .poll(async () => Object.values(await database.openLetters(OWN)), GIVEN_UP)
      .toEqual([3]);
    await world.change({ card: { down: false } });

    await instance.open("order", CALLED_OFF);
    // A step between the dry run and the action refuses it, so the order's timer has to fire first.
    await expect(instance.state("open.paying.overdue")).toHaveAttribute(
      "data-mark",
      /active|waiting|stuck|overdue/,
      GIVEN_UP,
    );
    await act(hands, "Send event", () => keys.choose(instance.actions.event, "shop.order.cancel"));
    await expect(instance.state("cancelled")).toHaveAttribute("data-mark", "done");

    await instance.open("payment", RESUMED);
    await expect(instance.state("capturing")).toHaveAttribute("data-mark", "stuck");
    await act(hands, "Resume");
    await expect(instance.state("capturing")).toHaveAttribute("data-mark", "visited");

    await instance.open("payment", SKIPPED);
    await act(hands, "Skip call", () =>
      keys.write(instance.actions.answer, '{"approved": true, "captureId": "by-phone"}'),
    );
    await expect(instance.state("capturing")).toHaveAttribute("data-mark", "visited");
  });

  test("rewinds a saga, which does its last step again", async ({ page, keys, instance, till }) => {
    await till.startSaga(REWOUND);
    await instance.open("fulfil", REWOUND);
    await expect(instance.stepCount).toHaveText("step 4 of 4");
    await act({ page, keys, instance }, "Rewind", async () => {
      await keys.to(instance.actions.step);
      await page.keyboard.press("ArrowDown");
    });
    await expect(instance.stepCount).toHaveText("step 6 of 6");
  });
});
