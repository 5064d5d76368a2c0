import type { CommandLine } from "../fixtures/command-line.ts";
import { expect, test } from "../fixtures/test.ts";
import { placing } from "../fixtures/till.ts";
import { type InstancePage, instancePage } from "../pages/instance-page.ts";

const ROOT_CAUSE =
  /payment has stopped at capturePayment: card answered 503.* \(4 attempts\)\.order is waiting for payment\.captured from payment\.payment has stopped in capturing/;

test.describe("finding an order", () => {
  test("search leads to a stuck order's root cause, and its dead letter can be replayed in three clicks", async ({
    page,
    shell,
    subject,
    machine,
    instance,
    instances,
    letter,
    till,
    world,
  }) => {
    await world.change({ card: { down: true } });
    await till.placeOrder("order-42");

    await test.step("the machine's heat map shows the dead letter and links to the order", async () => {
      await machine.open("payment");
      await expect(machine.state("capturing")).toHaveAccessibleName(/open dead letters: [1-9]/, {
        timeout: 30_000,
      });
      await expect(machine.row("capturing")).toBeVisible();
      await machine.state("capturing").click();
      await expect(instances.link("order-42")).toBeVisible();
    });

    await test.step("the instance page gives the root cause", async () => {
      await instance.open("order", "order-42");
      await expect(subject.diagnosis).toContainText(ROOT_CAUSE);
    });

    await test.step("search and the subject page work on a phone", async () => {
      const desktop = page.viewportSize() ?? { width: 1280, height: 800 };
      await page.setViewportSize({ width: 390, height: 844 });
      await shell.searchButton.click();
      await shell.paletteBox.fill("#42");
      await expect(shell.paletteOptions.first()).toContainText("order-42");
      await expect(shell.paletteOptions.first()).toBeInViewport({ ratio: 1 });
      await shell.paletteOptions.first().click();

      await expect(page).toHaveURL(/\/subjects\/order-42$/);
      await expect(instance.chart).toHaveAccessibleName("Chart payment");
      await expect(subject.dryRun).toBeInViewport({ ratio: 1 });
      expect(await shell.overflow()).toBe(0);
      await subject.tab("Timeline").click();
      await expect(subject.timeline).toContainText("capturePayment failed");
      expect(await shell.overflow()).toBe(0);
      await page.setViewportSize(desktop);
    });

    await world.change({ card: { down: false } });
    await page.goto("/");
    await shell.untilReady();
    await page.keyboard.press("/");
    await page.keyboard.type("order 42");
    await page.keyboard.press("Enter");
    await expect(subject.title).toHaveText("order-42");
    await expect(subject.diagnosis).toContainText(ROOT_CAUSE);
    await expect(subject.machines).toHaveCount(3);

    await subject.dryRun.click();
    await letter.reason.click();
    await page.keyboard.type("the card service is back");
    await letter.replay.click();
    await expect(letter.resolved).toBeVisible();

    await page.goBack();
    await expect(subject.diagnosis).toContainText("order completed.");
  });

  test("keyboard search finds an order, whose chart then updates live as the order progresses", async ({
    page,
    shell,
    subject,
    instance,
    till,
    world,
    commandLine,
  }) => {
    await world.hold("card"); // keeps the order waiting while the test searches for it
    await till.placeOrder("order-422");

    await page.goto("/");
    await shell.untilReady();
    await page.keyboard.press("/");
    await expect(shell.paletteBox).toBeFocused();
    await page.keyboard.type("422");
    await expect(shell.paletteOptions.first()).toContainText("order-422");
    await page.keyboard.press("Enter");
    await expect(instance.title).toHaveText("order-422");

    const machine = "payment";
    await subject.machine(machine).click();
    await expect(page).toHaveURL(/\/instances\/payment\//);
    await expect(instance.arrows.first()).toBeVisible();
    await expect(instance.arrows.nth(1)).toBeAttached(); // the first arrow is the initial-state marker
    await expectAgreement(instance, commandLine, machine);

    await instance.markVisit();
    await world.release("card");
    await expect(instance.state("settled")).toHaveAttribute("data-mark", "done");
    expect(await instance.isSameVisit()).toBe(true);
    await expectAgreement(instance, commandLine, machine);
  });

  test("keyboard shortcuts step through an order's history, and the URL opens the same step in another tab", async ({
    page,
    instance,
    till,
    context,
  }) => {
    await till.placeOrder("order-420");
    await instance.open("order", "order-420");
    await expect(instance.state("completed")).toHaveAttribute("data-mark", "done");
    await expect(instance.stepCount).toHaveText("revision 3 of 3");

    await page.keyboard.press("[");
    await expect(instance.stepCount).toHaveText("revision 2 of 3");
    await expect(page).toHaveURL(/[?&]rev=2(&|$)/);
    await expect(instance.state("open.packing")).toHaveAttribute("data-mark", "active");
    await page.keyboard.press("[");
    await expect(instance.state("open.paying.waiting")).toHaveAttribute(
      "data-mark",
      /active|waiting/,
    );
    await page.keyboard.press("]");
    await expect(instance.stepCount).toHaveText("revision 2 of 3");

    const link = page.url();
    const somebodyElse = instancePage(await context.newPage());
    await somebodyElse.visit(link);
    await expect(somebodyElse.stepCount).toHaveText("revision 2 of 3");
    await expect(somebodyElse.state("open.packing")).toHaveAttribute("data-mark", "active");
    await expect(somebodyElse.answers).toContainText("State at revision 2");

    await page.keyboard.press("l");
    await expect(instance.stepCount).toHaveText("revision 3 of 3");
    await expect(page).not.toHaveURL(/rev=/);
  });

  test("an instance page opened before its order exists shows the order and each later event without a reload", async ({
    instance,
    till,
    world,
    database,
  }, testInfo) => {
    const order = "order-421";
    await world.hold("card");
    await instance.open("order", order);
    await expect(instance.noInstance).toBeVisible();
    await instance.markVisit();
    await till.postBinaryEvent(placing(order));
    await expect(instance.tokens).toHaveCount(1);

    await instance.watchSteps();
    await world.release("card");
    await expect(instance.state("completed")).toHaveAttribute("data-mark", "done");
    expect(await instance.isSameVisit()).toBe(true);
    const lagsMs = lagsOf(await database.stepsAt("order", order), await instance.seenSteps());
    expect(lagsMs).not.toEqual([]);
    testInfo.annotations.push({
      type: "ms from commit to chart",
      description: lagsMs.join(", "),
    });
  });
});

/** The delay between each step's commit and its display. Steps in quick succession are displayed together. */
function lagsOf(writtenAt: readonly Date[], seenMs: Readonly<Record<string, number>>): number[] {
  return writtenAt.flatMap((at, index) => {
    const seen = seenMs[index + 1];
    return seen === undefined ? [] : [seen - at.getTime()];
  });
}

/** Check that the states marked on the chart match those that the CLI reports. */
async function expectAgreement(
  instance: InstancePage,
  commandLine: CommandLine,
  machine: string,
): Promise<void> {
  const { state, status, revision } = await commandLine.showInstance(machine, "order-422");
  const states = [state].flat();
  await expect(instance.stepCount).toHaveText(`revision ${revision} of ${revision}`);
  const marked = status === "active" ? instance.tokens : instance.state(states[0] ?? "");
  await expect(marked).toHaveCount(states.length);
  const paths = await marked.evaluateAll((buttons) =>
    buttons.map((button) => button.getAttribute("data-state")),
  );
  expect(paths.sort()).toEqual(states.toSorted());
}
