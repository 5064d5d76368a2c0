import type { Page } from "@playwright/test";
import { ADMIN } from "../fixtures/people.ts";
import { expect, test } from "../fixtures/test.ts";
import { CARD_NUMBER, tillEvent } from "../fixtures/till.ts";

const ORDER = "order-4711";
const REASON = "the card company is back";

test.describe("replaying a dead letter", () => {
  test("requires a reason, and recovers an order exactly once after a card service outage [RPL-02, RPL-05, RED-06, SEC-05]", async ({
    page,
    letters,
    letter,
    instance,
    audit,
    till,
    world,
    commandLine,
    database,
    testStack,
  }) => {
    const bodies = collectBodies(page);
    await letters.open(`?q=${ORDER}`);
    await expect(letters.empty).toBeVisible();
    await world.change({ card: { down: true } });
    await till.placeOrder(ORDER);

    await test.step("the dead letter appears without a reload, with its secrets masked", async () => {
      await expect(letters.link(ORDER)).toBeVisible({ timeout: 30_000 });
      await letters.link(ORDER).click();
      await expect(letter.wrong).toContainText("card answered 503");
      await expect(letter.wrong).toContainText("4 attempts");
      await expect(letter.masks.first()).toBeVisible();
    });
    const id = new URL(page.url()).pathname.split("/").at(-1) ?? "";

    await test.step("the dry run shows what happens if the retry succeeds or fails, and changes nothing", async () => {
      await expect(letter.verdict).toContainText("Would be retried");
      await expect(letter.branches.filter({ hasText: "if it succeeds" }).first()).toContainText(
        "captured",
      );
      await expect(letter.branches.filter({ hasText: "if it fails again" })).toBeVisible();
      await expect(async () => {
        const before = await database.checksums();
        await letter.runAgain();
        expect(await database.checksums()).toEqual(before);
      }).toPass(); // retried in case the order's own timer fired in between
    });

    await test.step("the CLI shows the same dead letter", async () => {
      const shown = await commandLine.showLetter(id);
      expect(shown).toMatchObject({ subject: ORDER, reason: "max_attempts", attempts: 4 });
      expect(shown.resolvedAt).toBeNull();
      expect(JSON.stringify(shown)).not.toContain(CARD_NUMBER);
    });

    await world.change({ card: { down: false } });
    await test.step("a replay requires a reason", async () => {
      await expect(letter.replay).toBeDisabled();
      await letter.reason.fill("   ");
      await expect(letter.replay).toBeDisabled();
      const blank = await page.request.post("/api/trpc/deadLetters.replay", {
        headers: { origin: testStack.url },
        data: { json: { id, reason: " " } },
      });
      expect(blank.status()).toBe(400);
    });

    await test.step("the replay is processed and the dead letter is resolved", async () => {
      await letter.reason.fill(REASON);
      await expect(letter.replay).toBeInViewport({ ratio: 1 });
      await letter.replay.dblclick();
      await expect(letter.outcome).toContainText("Processed.");
      await expect(letter.resolved).toBeVisible();
      await expect(letter.history).toContainText(REASON);
      expect((await commandLine.showLetter(id)).resolvedAt).not.toBeNull();
    });

    await test.step("a second replay is refused, and the card was charged once", async () => {
      await expect(letter.replay).toHaveCount(0);
      await expect(commandLine.replayLetter(id, "once more")).rejects.toThrow(/refused/);
      const captures = (await world.calls(ORDER)).filter(
        (call) => call.operation === "card/captures",
      );
      expect(captures).toMatchObject([{ carriedOut: 1 }]);
    });

    await test.step("the order completes", async () => {
      await instance.open("order", ORDER);
      await expect(instance.state("completed")).toHaveAttribute("data-mark", "done");
    });

    await test.step("the audit log records the actor and the reason", async () => {
      await audit.open();
      await expect(audit.row(REASON).first()).toContainText(ADMIN.email);
      await expect(audit.row(REASON).first()).toContainText(`dead letter of ${ORDER}`);
      await expect(audit.row("processed").first()).toBeVisible(); // the audit entry for the worker's outcome
      await expect(audit.chain).toContainText("verified");
      await commandLine.verifyAudit();
    });

    expect((await bodies()).filter((body) => body.includes(CARD_NUMBER))).toEqual([]);
    expect(await page.content()).not.toContain(CARD_NUMBER);
  });

  test("a list that fills the screen keeps its actions in view, and a double click starts one job", async ({
    page,
    shell,
    letters,
    bulk,
    job,
    till,
  }) => {
    const subjects = Array.from({ length: 20 }, (_, at) => `unrouted-${at}`);
    await till.postBatch(subjects.map((subject) => tillEvent("shop.order.wrap", subject, {})));
    await letters.open("?q=unrouted-");
    await expect(letters.links).toHaveCount(subjects.length);
    await expect(letters.links.last()).not.toBeInViewport();
    await letters.chooseEverything();
    await expect(page.getByRole("button", { name: "Replay…" })).toBeInViewport({ ratio: 1 });
    expect(await shell.cutOff()).toEqual([]);

    await letters.act("Resolve…");
    await bulk.reason.fill("nobody wraps orders");
    await page.keyboard.press("Escape");
    await bulk.confirm(/^Keep editing$/).click();
    const starts: string[] = [];
    page.on("request", (request) =>
      starts.push(...(request.url().match(/replayJobs\.resolve/g) ?? [])),
    );
    await bulk.confirm(/^Resolve 20/).dblclick();
    await expect(job.state("Done")).toBeVisible();
    expect(starts).toHaveLength(1);

    await page.goBack();
    await expect(bulk.dialog).toContainText("has run this job already");
    await expect(bulk.reason).toHaveCount(0);
  });
});

/** Collect the bodies of all later responses, except live streams, which never end. */
function collectBodies(page: Page): () => Promise<readonly string[]> {
  const bodies: Promise<string>[] = [];
  page.on("response", (response) => {
    const type = response.headers()["content-type"] ?? "";
    if (!/html|json|x-component/.test(type)) return;
    bodies.push(response.text().catch(() => "")); // the body is unavailable after navigating away
  });
  return () => Promise.all(bodies);
}
