import { ADMIN } from "../fixtures/people.ts";
import { expect, test } from "../fixtures/test.ts";

/** A subject prefix that no other spec's subjects contain. */
const SUBJECT_PREFIX = "order-862";
const ORDERS = ["1", "2", "3", "4"].map((digit) => `${SUBJECT_PREFIX}${digit}`);
const EXCLUDED = `${SUBJECT_PREFIX}5`;
const REASON = "the card company has worked through its outage";
/** A long timeout, because a call is dead-lettered only after four attempts with exponential backoff. */
const UNTIL_DEAD_LETTERED = { timeout: 60_000 };

test.describe("bulk replay of dead letters", () => {
  test("replays the selected dead letters once each in a single job, after a dry run and with a reason", async ({
    page,
    letters,
    bulk,
    job,
    audit,
    till,
    world,
    commandLine,
  }) => {
    await world.change({ card: { down: true } });
    for (const order of [...ORDERS, EXCLUDED]) await till.placeOrder(order);
    await letters.open(`?q=${SUBJECT_PREFIX}`);
    for (const order of [...ORDERS, EXCLUDED])
      await expect(letters.link(order)).toBeVisible(UNTIL_DEAD_LETTERED);

    await test.step("the operator selects all dead letters of one cause and excludes one of them", async () => {
      await letters.filterByCause("Card answered");
      await expect(page).toHaveURL(/cause=/);
      await expect(letters.links).toHaveCount(ORDERS.length + 1);
      await letters.chooseEverything();
      await letters.exclude(EXCLUDED);
      await letters.act("Replay…");
      await expect(bulk.listed("Excluded")).toHaveText([EXCLUDED]);
      expect((await bulk.listed("Included").allTextContents()).sort()).toEqual(ORDERS);
    });

    await test.step("a dry run of the selected dead letters predicts the outcome and changes nothing", async () => {
      await expect(bulk.dialog).toHaveAccessibleName("Retry 4 capturePayment calls");
      await expect(bulk.dryRunReport).toContainText("4 dead letters checked; nothing was changed");
      await expect(bulk.dryRunReport).toContainText("Would call capturePayment (4)");
      for (const order of ORDERS) expect(await charges(order)).toBe(0);
    });

    await test.step("the replay requires a reason", async () => {
      await expect(bulk.reason).toBeFocused();
      await expect(bulk.confirm(/^Retry 4 capturePayment calls$/)).toBeDisabled();
    });

    await world.change({ card: { down: false } });
    await test.step("the job replays one dead letter as a canary, then the rest, and finishes", async () => {
      await expect(bulk.first).toBeHidden();
      await bulk.advanced.click();
      await bulk.first.fill("1");
      await bulk.reason.fill(REASON);
      await bulk.confirm(/^Retry 4 capturePayment calls$/).click();
      await expect(job.title).toHaveText("Retry 4 capturePayment calls");
      await expect(page.getByRole("main")).toContainText(
        "card answered 503 at payment › capturePayment",
      );
      await expect(job.state("Done")).toBeVisible(UNTIL_DEAD_LETTERED);
      await expect(job.progress).toContainText("4 of 4");
      await expect(job.which(/^Succeeded 4$/)).toBeVisible();
      for (const order of ORDERS) await expect(job.letters).toContainText(order);
      expect(await commandLine.showJob(job.id())).toMatchObject({ state: "done", succeeded: 4 });
    });

    await test.step("the dead letters are resolved", async () => {
      await letters.open(`?q=${SUBJECT_PREFIX}`);
      await expect(letters.links).toHaveText([EXCLUDED]);
      expect(await charges(EXCLUDED)).toBe(0);
      await letters.open(`?q=${SUBJECT_PREFIX}&state=resolved`);
      await expect(letters.links).toHaveCount(ORDERS.length);
    });

    await test.step("each order completes, and its card was charged once", async () => {
      for (const order of ORDERS) {
        await expect
          .poll(async () => (await commandLine.showInstance("order", order)).state)
          .toBe("completed");
        expect(await charges(order)).toBe(1);
      }
    });

    await test.step("the audit log records the actor and the reason", async () => {
      await audit.open();
      await expect(audit.row(REASON).first()).toContainText(ADMIN.email);
      await commandLine.verifyAudit();
    });

    await commandLine.resolveLetters("left out of the replay on purpose");

    /** How many times an order's card was charged. */
    async function charges(order: string): Promise<number> {
      const calls = await world.calls(order);
      return calls
        .filter(({ operation }) => operation === "card/captures")
        .reduce((sum, { carriedOut }) => sum + carriedOut, 0);
    }
  });
});
