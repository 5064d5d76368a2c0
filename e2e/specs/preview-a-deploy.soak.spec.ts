import { spawnSync } from "node:child_process";
import path from "node:path";
import { expect, test } from "../fixtures/test.ts";
import { ROOT } from "../fixtures/test-stack.ts";
import { placing } from "../fixtures/till.ts";
import { instanceJobDialogs } from "../pages/instance-job-dialogs.ts";

const SUBJECT_PREFIX = `preview-${Date.now()}-`;

test.afterEach(async ({ database }) => database.closeLetters(SUBJECT_PREFIX));

test("a bulk dry run offers to replay exactly the dead letters that would succeed", async ({
  page,
  letters,
  bulk,
  till,
  database,
}) => {
  const fixed = [1, 2, 3].map((nth) => `${SUBJECT_PREFIX}fixed-${nth}`);
  const invalid = [1, 2].map((nth) => `${SUBJECT_PREFIX}invalid-${nth}`);
  const unrouted = "Error: no route matches type 'shop.order.place' on topic 'commands'";
  await database.withoutRoute("shop.order.place", () =>
    till.postBatch([
      ...fixed.map((subject) => placing(subject)),
      ...invalid.map((subject) => placing(subject, {})),
    ]),
  );
  await expect.poll(() => database.openLetters(SUBJECT_PREFIX)).toEqual({ [unrouted]: 5 });

  await letters.open(`?q=${SUBJECT_PREFIX}`);
  await letters.chooseEverything();
  await letters.act("Replay…");
  await expect(bulk.dryRunReport).toContainText("3 of 5 dead letters would succeed.");
  const offer = page.getByRole("button", { name: "Replay those that would succeed" });

  await test.step("the dry run's job page also offers to replay those that would succeed", async () => {
    await bulk.dryRunReport.getByRole("link", { name: "These 2 dead letters" }).click();
    await expect(page).toHaveURL(/replay-jobs/);
    await expect(offer).toBeVisible();
    await page.goBack();
  });

  await bulk.dryRunReport.getByRole("button", { name: "Replay those that would succeed" }).click();
  await expect(bulk.dialog).toHaveAccessibleName("Replay 3 dead letters");
  expect((await bulk.listed("Included").allTextContents()).sort()).toEqual(fixed);
  await expect(bulk.dryRunReport).toContainText("3 dead letters checked");
  await expect(offer).toBeHidden();
  await bulk.reason.fill("the route exists now");
  await bulk.confirm(/^Replay 3 dead letters$/).click();

  await expect.poll(() => database.orders(SUBJECT_PREFIX)).toEqual({ placed: 3, notCompleted: [] });
  expect(await database.openLetters(SUBJECT_PREFIX)).toEqual({ [unrouted]: 2 });
  expect([...(await database.letterSubjects(unrouted, SUBJECT_PREFIX))].sort()).toEqual(invalid);
});

test("a saved deploy preview opens as a list of the affected instances, ready for a bulk action", async ({
  page,
  instances,
  till,
  world,
  testStack,
  database,
}) => {
  await world.hold("card");
  const place = async (subject: string, count: number) => {
    await till.placeOrder(`${SUBJECT_PREFIX}held-${subject}`);
    await expect
      .poll(async () => (await database.orders(`${SUBJECT_PREFIX}held-`)).placed)
      .toBe(count);
  };
  await place("1", 1);
  await place("2", 2);
  const cli = path.join(ROOT, "apps/worker/bin/sagascope.mjs");
  const project = path.join(ROOT, "e2e/fixtures/changed-shop.ts");
  const args = [
    cli,
    "project",
    "check",
    "--project",
    project,
    "--history",
    "1h",
    "--save",
    "--json",
  ];
  const env = { ...process.env, SAGASCOPE_DATA: testStack.dataDir };
  const { stdout } = spawnSync(process.execPath, args, { env, encoding: "utf8" });
  const groups: { kind: string; event: string; saved: { url: string } }[] =
    JSON.parse(stdout).history.groups;
  const group = groups.find(({ kind, event }) => kind === "timers" && event === "shop.order.place");
  await place("later", 3);

  await page.goto(`${group?.saved.url}&q=${SUBJECT_PREFIX}held-`);
  await expect(page.getByRole("note")).toContainText(
    "would set the timer 'after.5000' instead of 'after.20000'",
  );
  await expect(instances.table.getByRole("link", { name: SUBJECT_PREFIX })).toHaveText([
    `${SUBJECT_PREFIX}held-2`,
    `${SUBJECT_PREFIX}held-1`,
  ]);

  const dialogs = instanceJobDialogs(page);
  await dialogs.open.click();
  await dialogs.action("Terminate").click();
  await dialogs.dryRun.click();
  await expect(dialogs.apply).toHaveText("Terminate 2 instances");

  await instances.open("?machine=order&preview=expired");
  await expect(page.getByText("Deploy preview not found.")).toBeVisible();
  await page.getByRole("button", { name: "Remove this filter" }).click();
  await expect(instances.link(`${SUBJECT_PREFIX}held-later`)).toBeVisible();
});
