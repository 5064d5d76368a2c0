import type { Browser, Page } from "@playwright/test";
import { sized } from "../../packages/core/src/testing/fixtures/soak.ts";
import { expect, test } from "../fixtures/test.ts";
import { orderDetails, placing, type Till, type TillEvent, tillEvent } from "../fixtures/till.ts";
import { startTraffic } from "../fixtures/traffic.ts";
import { bulkDialog } from "../pages/bulk-dialog.ts";
import { settingsPages } from "../pages/settings-pages.ts";

/** Makes subjects unique to this spec and this test run. */
const SUBJECT_PREFIX = `bulk-${Date.now()}-`;
const LIVE = `${SUBJECT_PREFIX}live-`;
/** The number of orders that fail while the card service is down. This is the group to replay. */
const GROUP = 200;
const CARD = "ServiceUnavailableError: card answered 503";
/** The number of dead letters for each of the five other causes. */
const OTHERS_EACH = sized(20, 360);
const CANARY = 10;
const RATE = 20;
const REASON = "the card company answers again";
/** Allows time for a killed worker to restart and for its leases to expire. */
const UNTIL_RECOVERED = { timeout: 90_000 };
/** A call is dead-lettered only after four attempts with exponential backoff. */
const UNTIL_DEAD_LETTERED = { timeout: 90_000 };

test.describe("bulk replay of one cause among many dead letters", () => {
  test.describe.configure({ timeout: 300_000 }); // long enough for a busy machine
  test.afterEach(async ({ database }) => database.closeLetters(SUBJECT_PREFIX)); // in the database, because resolving the dead letters one by one would take longer than the test

  test("replays each dead letter exactly once, while new orders arrive and a second operator starts the same job", async ({
    page,
    browser,
    baseURL,
    letters,
    bulk,
    job,
    till,
    world,
    commandLine,
    database,
  }) => {
    await world.change({ card: { down: true } });
    await postLetters(till);
    await expect
      .poll(() => database.openLetters(SUBJECT_PREFIX), UNTIL_DEAD_LETTERED)
      .toEqual({
        [CARD]: GROUP,
        "Error: no route matches type 'shop.order.plaec' on topic 'commands'": OTHERS_EACH,
        "InvalidOrderError: card must be an object": OTHERS_EACH,
        "InvalidOrderError: lines must be a list with at least one line": OTHERS_EACH,
        "InvalidOrderError: total must be a whole number of at least 1": OTHERS_EACH,
        "InvalidOrderError: currency 'XXX' is not one of EUR, GBP, USD": OTHERS_EACH,
      });
    await world.change({ card: { down: false } });
    const traffic = startTraffic(till, LIVE);

    const causesAgree = async () => {
      await letters.open();
      await expect(async () => {
        const stored = await database.openLetters();
        expect(await letters.causeCounts()).toEqual(stored);
        expect(await commandLine.openLetters()).toEqual(stored);
      }).toPass(UNTIL_DEAD_LETTERED);
    };

    await test.step("the console, the CLI and the database agree on the causes", causesAgree);

    await test.step("the console, the CLI and the database agree on which dead letters belong to the cause", async () => {
      await letters.open(`?q=${SUBJECT_PREFIX}`);
      await letters.filterByCause("card answered");
      await expect(page).toHaveURL(/cause=/);
      const stored = await database.letterSubjects(CARD, SUBJECT_PREFIX);
      expect(stored).toHaveLength(GROUP);
      await expect.poll(letters.subjects).toEqual(stored.slice(0, PAGE_LETTERS));
      const reported = await commandLine.letterSubjects(CARD);
      expect(reported.filter((subject) => subject.startsWith(SUBJECT_PREFIX)).sort()).toEqual(
        [...stored].sort(),
      );
    });

    await test.step("a dry run predicts the outcome of every selected dead letter and changes none", async () => {
      await letters.chooseEverything();
      await letters.act("Replay…");
      await expect(bulk.dialog).toHaveAccessibleName(`Retry ${GROUP} capturePayment calls`);
      await expect(bulk.dryRunReport).toContainText(
        `${GROUP} dead letters checked; nothing was changed`,
      );
      await expect(bulk.dryRunReport).toContainText(`Would call capturePayment (${GROUP})`);
    });
    const selection = new URL(page.url()).searchParams.get("selection") ?? "";
    const { dryRuns } = await database.jobsOf(selection);
    expect(dryRuns).toHaveLength(1);
    const [dryRunId = ""] = dryRuns;
    expect(await commandLine.showJob(dryRunId)).toMatchObject({ dryRun: true, succeeded: GROUP });
    expect(await database.jobLetters(dryRunId)).toEqual({ succeeded: GROUP, resolved: 0 });

    await world.hold("card"); // keeps the canaries in flight long enough to observe
    const id =
      await test.step("when two operators start the replay at once, one job is created and the slower operator sees who started it", async () => {
        const other = await secondOperator(browser, baseURL, page);
        await other.goto(page.url());
        const forms = [bulk, bulkDialog(other)];
        for (const form of forms) {
          await form.advanced.click();
          await form.first.fill(String(CANARY));
          await form.rate.fill(String(RATE));
          await form.reason.fill(REASON);
          await expect(form.confirm(START)).toBeDisabled(); // the confirmation count has not been typed yet
          await form.typed.fill(String(GROUP));
          await expect(form.confirm(START)).toBeEnabled();
        }
        // Ignore a failed click: the page updates live, so the slower operator's button may disappear.
        await Promise.all(
          forms.map((form) =>
            form
              .confirm(START)
              .click({ timeout: 10_000 })
              .catch(() => undefined),
          ),
        );
        const started = () => [page, other].filter((each) => /\/replay-jobs\//.test(each.url()));
        await expect.poll(() => started().length).toBe(1);
        const { real } = await database.jobsOf(selection);
        expect(real).toHaveLength(1);
        const loser = started().includes(page) ? other : page;
        await expect(bulkDialog(loser).dialog).toContainText("has started this job already");
        await loser.getByRole("link", { name: "Open the job" }).click();
        await expect(loser).toHaveURL(new RegExp(`/replay-jobs/${real[0]}`));
        await other.context().close();
        return real[0] ?? "";
      });

    const agree = async (expected: Counts) => {
      expect(sum(expected)).toBe(GROUP);
      await expect.poll(async () => countsOnScreen(await job.counts())).toEqual(expected);
      const { succeeded, failed, held, skipped, open, waiting } = await commandLine.showJob(id);
      expect({ succeeded, failed, held, skipped, open, waiting }).toEqual(expected);
      const stored = await database.jobLetters(id);
      expect(countsInTables(stored)).toEqual(expected);
      expect(stored.resolved).toBe(expected.succeeded);
    };

    await test.step("the canary replays run while the remaining dead letters wait", async () => {
      await expect(job.title).toHaveText(`Retry ${GROUP} capturePayment calls`);
      await expect(job.state("Canary")).toBeVisible();
      await expect
        .poll(() => database.jobLetters(id))
        .toMatchObject({ open: CANARY, ready: GROUP - CANARY });
      await agree({ ...NONE, open: CANARY, waiting: GROUP - CANARY });
      await world.release("card");
    });

    await test.step("when the job is paused, the console, the CLI and the database show the same progress", async () => {
      await expect
        .poll(async () => (await database.jobLetters(id)).succeeded, UNTIL_RECOVERED)
        .toBeGreaterThan(CANARY);
      await world.hold("card"); // so that the job cannot finish before it is paused
      await expect(job.state("Running")).toBeVisible();
      await job.change("Pause", "Pause now", "a look at the first ones");
      await expect(job.state("Paused")).toBeVisible();
      await world.release("card");
      await expect
        .poll(async () => (await database.jobLetters(id)).open, UNTIL_RECOVERED)
        .toBeUndefined();
      const { succeeded = 0 } = await database.jobLetters(id);
      expect(succeeded).toBeGreaterThan(CANARY);
      expect(succeeded).toBeLessThan(GROUP);
      await agree({ ...NONE, succeeded, waiting: GROUP - succeeded });
    });

    await test.step("the resumed job runs to completion", async () => {
      await job.change("Resume", "Resume now", "they succeeded");
      await expect(job.state("Done")).toBeVisible(UNTIL_RECOVERED);
      await agree({ ...NONE, succeeded: GROUP });
    });

    await test.step("the job replayed each dead letter once, and the console, the CLI and the database list its items in the same order", async () => {
      const stored = await database.jobSubjects(id);
      expect(new Set(stored).size).toBe(GROUP);
      await expect.poll(job.subjects).toEqual(stored.slice(0, PAGE_ITEMS));
      const { items } = await commandLine.showJob(id);
      expect(items.map(({ subject }) => subject)).toEqual(stored);
      expect(await database.jobReplays(id)).toEqual(stored.map(() => 1));
      for (const order of stored) expect(await charges(order)).toBe(1);
      await commandLine.verifyAudit();
    });

    await test.step("all orders complete, including those placed during the replay", async () => {
      const placed = await traffic.stop();
      expect(placed).toBeGreaterThan(0);
      await expect
        .poll(() => database.orders(LIVE), UNTIL_RECOVERED)
        .toEqual({ placed, notCompleted: [] });
      await expect
        .poll(() => database.orders(`${SUBJECT_PREFIX}card-`), UNTIL_RECOVERED)
        .toEqual({ placed: GROUP, notCompleted: [] });
    });

    await test.step("the other causes' dead letters are unchanged in the console, the CLI and the database", async () => {
      const { [CARD]: rescued, ...others } = await database.openLetters(SUBJECT_PREFIX);
      expect(rescued).toBeUndefined();
      expect(Object.values(others)).toEqual(Array.from({ length: 5 }, () => OTHERS_EACH));
      await causesAgree();
    });

    /** How many times an order's card was charged. */
    async function charges(order: string): Promise<number> {
      const calls = await world.calls(order);
      return calls
        .filter(({ operation }) => operation === "card/captures")
        .reduce((all, { carriedOut }) => all + carriedOut, 0);
    }
  });
});

const START = new RegExp(`^Retry ${GROUP} capturePayment calls$`);
const PAGE_LETTERS = 50;
const PAGE_ITEMS = 100;

/** A job's dead letter counts by state. */
interface Counts {
  readonly [state: string]: number;
  readonly succeeded: number;
}
const NONE: Counts = { succeeded: 0, failed: 0, held: 0, skipped: 0, open: 0, waiting: 0 };

function countsOnScreen(reported: Readonly<Record<string, number>>): Counts {
  return {
    succeeded: reported.Succeeded ?? 0,
    failed: reported.Failed ?? 0,
    held: reported["Held back"] ?? 0,
    skipped: reported.Skipped ?? 0,
    open: reported["In flight"] ?? 0,
    waiting: reported.Waiting ?? 0,
  };
}

function countsInTables(stored: Readonly<Record<string, number>>): Counts {
  const { ready = 0, blocked = 0, resolved: _resolved, ...states } = stored;
  return { ...NONE, ...states, waiting: ready + blocked };
}

function sum(counts: Readonly<Record<string, number>>): number {
  return Object.values(counts).reduce((all, count) => all + count, 0);
}

/** Send events that become dead letters with six different causes. */
async function postLetters(till: Till): Promise<void> {
  const order = orderDetails();
  const placed = (kind: string, details: object) => (nth: number) =>
    placing(`${SUBJECT_PREFIX}${kind}-${nth}`, details);
  const batches: readonly (readonly [number, (nth: number) => TillEvent])[] = [
    [GROUP, placed("card", order)],
    [OTHERS_EACH, (nth) => tillEvent("shop.order.plaec", `${SUBJECT_PREFIX}type-${nth}`, order)],
    [OTHERS_EACH, placed("empty", {})],
    [OTHERS_EACH, placed("lines", { ...order, lines: [] })],
    [OTHERS_EACH, placed("total", { ...order, total: 0 })],
    [OTHERS_EACH, placed("currency", { ...order, currency: "XXX" })],
  ];
  for (const [count, make] of batches) {
    await till.postBatch(Array.from({ length: count }, (_one, nth) => make(nth)));
  }
}

/** Create a second user with the replay permission, signed in from a separate browser context. */
async function secondOperator(browser: Browser, baseURL: string | undefined, page: Page) {
  const own = await page.context().newPage();
  const settings = settingsPages(own);
  await settings.openUsers();
  const link = await settings.invite({
    name: "Olga Perator",
    email: `${SUBJECT_PREFIX}olga@example.com`,
    role: "responder",
  });
  await own.close();
  const context = await browser.newContext({ baseURL: baseURL ?? "", storageState: undefined });
  const theirs = await context.newPage();
  await settingsPages(theirs).setPassword(link, "a lighthouse keeper 1858");
  await expect(theirs.getByRole("complementary")).toContainText("Olga Perator");
  return theirs;
}
