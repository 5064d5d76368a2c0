import path from "node:path";
import type { Page } from "@playwright/test";
import { consoleRoutes, matchesConsoleRoute } from "../fixtures/console-routes.ts";
import { ADMIN } from "../fixtures/people.ts";
import { ownStack } from "../fixtures/start-stack.ts";
import { expect, test } from "../fixtures/test.ts";
import { ROOT } from "../fixtures/test-stack.ts";
import { orderDetails, type Till, tillEvent } from "../fixtures/till.ts";
import type { World } from "../fixtures/world.ts";
import type { OperationsPages } from "../pages/operations-pages.ts";

/** These screenshots are only for review. `readme.spec.ts` takes those of the docs. */
function fileOf(name: string, theme: string): string {
  return path.join(ROOT, "e2e/test-results/screenshots", `${name}.${theme}.png`);
}
/** No carrier delivers to this address, so the saga compensates. */
const UNDELIVERABLE_ADDRESS = {
  street: "Lighthouse 1",
  postcode: "99999",
  city: "Skerry",
  country: "NO",
};
/** A service latency long enough for the test to change the services' behaviour while a shipment is being booked. */
const SLOW = { latencyMinMs: 4_000, latencyMaxMs: 4_000 };
const USUAL = { latencyMinMs: 400, latencyMaxMs: 1_200 };

const PAGES = {
  instances: "/instances",
  "instance-order": "/instances/order/order-43",
  "subject-stuck": "/subjects/order-48",
  "subject-completed": "/subjects/order-43",
  "failed-sagas": "/failed-sagas",
  retrying: "/retrying",
  docs: "/docs/tutorial",
  machine: "/machines/order",
  conversations: "/conversations",
  conversation: "/conversations/till-order-43",
  "conversation-sequence": "/conversations/till-order-43?view=sequence",
  machines: "/machines",
  choreography: "/choreography",
  "dead-letters": "/dead-letters",
  search: "/search?q=42",
  "conversation-missing": "/conversations/no-such-conversation",
  "choreography-table": "/choreography?view=table",
  compare: "/compare?a=fulfil/order-42&b=fulfil/order-46",
  "compare-versions": "/compare?machine=fulfil",
  pipes: "/pipes",
  alerts: "/alerts",
  "replay-jobs": "/replay-jobs",
  "asyncapi-index": "/asyncapi",
  "asyncapi-system": "/asyncapi/-/system/shop",
  "asyncapi-type": "/asyncapi/-/type/payment.captured",
  "asyncapi-import": "/asyncapi/-/import/parcel-notes",
  "asyncapi-viewer": "/asyncapi/-/viewer/machine/order",
  settings: "/settings",
  "settings-account": "/settings/account",
  "settings-users": "/settings/users",
  "settings-roles": "/settings/roles",
  "settings-tokens": "/settings/tokens",
  "settings-channels": "/settings/channels",
  "settings-erasure": "/settings/erasure",
  "settings-retention": "/settings/retention",
  "settings-redaction": "/settings/redaction",
  "settings-keys": "/settings/keys",
};
/** Pages without the console's shell. They take the system theme when they load. */
const PAGES_WITHOUT_SHELL = { register: "/register", link: "/link" };
const IMPORTED = `asyncapi: 3.0.0
info: { title: Parcel notes, version: "1", description: What the parcel service says of our parcels. }
channels:
  notes: { address: notes, messages: { noted: { name: parcel.noted, summary: A parcel was seen somewhere. } } }
operations:
  tell: { action: send, channel: { $ref: "#/channels/notes" } }
`;

test.use(ownStack(["--no-traffic"]));

test("takes a screenshot of every page in the light and dark themes", async ({
  page,
  account,
  shell,
  letters,
  letter,
  instance,
  audit,
  asyncapi,
  bulk,
  job,
  operations,
  testStack,
  till,
  world,
}) => {
  const taken: string[] = [];
  const take = async (name: string) => {
    taken.push(page.url());
    for (const theme of ["light", "dark"] as const) {
      await page.emulateMedia({ colorScheme: theme, reducedMotion: "reduce" });
      await expect(shell.theme).toHaveAttribute("data-theme", theme);
      await expect(shell.loading).toHaveCount(0);
      await page.screenshot({ path: fileOf(name, theme) });
    }
  };

  await page.goto("/sign-in");
  await take("sign-in");
  await page.goto(testStack.welcomeUrl);
  await take("welcome");
  await account.createAdmin(ADMIN);
  await expect(shell.person).toBeVisible();

  await world.change({ card: USUAL, warehouse: USUAL, carrier: USUAL });
  const undeliverable = { ...orderDetails(), address: UNDELIVERABLE_ADDRESS };
  await till.postEvent(tillEvent("shop.purchase.start", "order-30", undeliverable));
  await instance.open("purchase", "order-30");
  await expect(instance.node("reserve")).toContainText("Undone", { timeout: 60_000 });
  await instance.open("purchase", "order-30");
  await expect(instance.row("ship")).toContainText("No effect");
  await take("saga");
  await world.calm();

  await openShop(till, world);
  await letters.open();
  await expect(letters.link("order-48")).toBeVisible({ timeout: 60_000 });
  await instance.openBeforeStart("fulfil", "order-42");
  await compensate(till, world, async () => {
    await expect(instance.state("steps.ship")).toHaveAttribute("data-mark", "active");
  });
  await expect(instance.state("compensating.charge")).toHaveAttribute("data-mark", "compensating");
  await expect(instance.answers).toContainText(/running [1-9]/);
  await take("instance");

  await page.goto("/");
  await page.getByRole("button", { name: /^Retry \d+ capturePayment calls$/ }).click();
  await expect(page.getByText("Would call")).toBeVisible();
  await take("incidents");

  await letters.open();
  await letters.chooseEverything();
  await letters.act("Replay…");
  await expect(bulk.dryRunReport).toContainText("dead letters checked; nothing was changed");
  await take("bulk-replay");
  await bulk.advanced.click();
  await bulk.first.fill("1");
  await bulk.reason.fill("does the card company answer again?");
  await bulk.confirm(/^Replay \d+ dead letters$/).click();
  await expect(job.title).toHaveText(/^Replay \d+ dead letters$/);
  await expect(job.letters).toContainText("order-4");
  await take("replay-job");

  await asyncapi.import(IMPORTED, "parcel-notes");
  await expect(asyncapi.title).toHaveText("Parcel notes");
  await makeAlerts(operations);
  for (const [name, address] of Object.entries(PAGES)) {
    await page.goto(address);
    await shell.untilReady();
    await take(name);
  }

  await letters.open();
  await letters.link("order-48").click();
  await expect(letter.verdict).toContainText("Would be retried");
  await take("dead-letter-dry-run");
  await world.release("card");
  await letter.reason.fill("the card company is back");
  await letter.replay.click();
  await expect(letter.outcome).toContainText("Processed.");
  await audit.open();
  await expect(audit.row("the card company is back").first()).toBeVisible();
  await take("audit");

  await asyncapi.open("payment");
  await asyncapi.operation("payment.captured").click();
  await expect(asyncapi.messageTitle).toHaveText("payment.captured");
  await expect(asyncapi.valid).toBeVisible();
  await take("asyncapi-machine");

  await page.goto("/");
  await shell.untilReady();
  await page.keyboard.press("/");
  await page.keyboard.type("42");
  await expect(shell.paletteOptions.first()).toContainText("order-42");
  await take("palette");

  await page.context().clearCookies();
  for (const [name, address] of Object.entries(PAGES_WITHOUT_SHELL)) {
    await page.goto(address);
    await takeBare(page, name);
    taken.push(page.url());
  }
  const missing = consoleRoutes().filter(
    (route) => !taken.some((url) => matchesConsoleRoute(url, route)),
  );
  expect(missing, "take a picture of each page in this spec").toEqual([]);
});

async function takeBare(page: Page, name: string): Promise<void> {
  for (const theme of ["light", "dark"] as const) {
    await page.emulateMedia({ colorScheme: theme, reducedMotion: "reduce" });
    await page.reload();
    await expect(page.getByRole("heading", { level: 1 })).toBeVisible();
    await page.screenshot({ path: fileOf(name, theme) });
  }
}

/** Create a channel and alert rules for dead letters, one of which is triggered. */
async function makeAlerts(operations: OperationsPages): Promise<void> {
  await operations.openChannels();
  await operations.newChannel({
    Name: "On call",
    Address: "https://hooks.example.com/on-call",
    "Signing secret": "a secret of the pictures",
  });
  await operations.openAlerts();
  await operations.newRule({ Name: "Many dead letters", Threshold: "3" }, "On call");
  await expect(operations.rule("Many dead letters")).toContainText("at least 3 dead letters");
}

/** Create typical data: completed orders, one order waiting for payment, and dead letters with several causes. */
async function openShop(till: Till, world: World): Promise<void> {
  for (const number of [31, 32, 33, 34, 43, 44]) await till.placeOrder(`order-${number}`);
  for (const number of [35, 36, 45]) await till.startSaga(`order-${number}`);
  await till.startSaga("order-46", { ...orderDetails(), address: UNDELIVERABLE_ADDRESS });
  await till.postEvent({
    id: "typo-1",
    type: "shop.order.plcae",
    subject: "order-37",
    correlationid: "till-order-37",
    data: orderDetails(),
  });
  const doubloons = { ...orderDetails(), currency: "DOUBLOONS" };
  await till.postEvent({
    id: "doubloons-1",
    type: "shop.order.place",
    subject: "order-38",
    correlationid: "till-order-38",
    data: doubloons,
  });
  await expect
    .poll(async () => (await world.calls("order-44")).map(({ operation }) => operation))
    .toContain("card/captures");
  await world.change({ card: { down: true } });
  for (const number of [47, 48, 49]) await till.placeOrder(`order-${number}`);
}

/**
 * Order 42 reserves goods and charges the card, then fails to ship. Its refund is held, so it stays in compensation.
 */
async function compensate(
  till: Till,
  world: World,
  untilShipping: () => Promise<void>,
): Promise<void> {
  await world.change({ card: { down: false }, carrier: SLOW });
  await till.startSaga("order-42", { ...orderDetails(), address: UNDELIVERABLE_ADDRESS });
  await untilShipping();
  await world.hold("card");
}
