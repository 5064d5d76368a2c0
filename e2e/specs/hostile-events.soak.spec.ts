import type { Page } from "@playwright/test";
import { hostileRequest } from "../../packages/core/src/testing/fixtures/inputs/hostile-requests.ts";
import { sized } from "../../packages/core/src/testing/fixtures/soak.ts";
import { expect, test } from "../fixtures/test.ts";
import type { TestStack } from "../fixtures/test-stack.ts";
import { orderDetails, tillEvent } from "../fixtures/till.ts";

/** Known XSS payloads, placed in every text field of an event. */
const MARKUP = [
  "<script>window.__pwned=1</script>",
  '"><img src=x onerror="window.__pwned=1">',
  "<svg/onload=window.__pwned=1>",
  "</script><script>window.__pwned=1</script>",
  "{{constructor.constructor('window.__pwned=1')()}}",
];
/** A substring common to all the XSS payloads, as it appears in JSON. */
const SHOWN = "window.__pwned=1";
const LISTS = ["/", "/instances?q=markup", "/conversations", "/choreography", "/audit", "/pipes"];
const SEED = 99;
const REQUESTS = sized(60, 400);
const NAMES = {
  types: ["shop.order.place", "shop.order.cancel", "shop.nobody"],
  subjects: ["grammar-1", "grammar-2", "<b>grammar</b>", "'; --"],
};

test.describe.configure({ timeout: 1_200_000 }); // a soak run opens hundreds of pages

/** Watch for signs that event content was executed or rendered as markup. */
function watchForInjection(page: Page): { expectText(place: string): Promise<void> } {
  const alarms: string[] = [];
  page.on("dialog", (dialog) => {
    alarms.push(dialog.message());
    void dialog.dismiss();
  });
  page.on("console", (message) => {
    if (/content security policy/i.test(message.text())) alarms.push(message.text());
  });
  page.on("pageerror", (error) => alarms.push(error.message));
  return {
    async expectText(place) {
      expect(await page.evaluate("'__pwned' in window"), place).toBe(false);
      const active =
        "img[src=x], main script, main iframe, svg[onload], main [onerror], main a[href^=javascript]";
      expect(await page.locator(active).count(), place).toBe(0);
      expect(alarms, place).toEqual([]);
    },
  };
}

async function open(page: Page, place: string): Promise<void> {
  await page.goto(place);
  await expect(page.getByRole("main")).toBeVisible();
  await expect(page.getByRole("main")).not.toContainText("Loading");
}

async function send(
  testStack: TestStack,
  headers: Readonly<Record<string, string>>,
  body: Uint8Array,
) {
  const answer = await fetch(`${testStack.url}/api/events/commands`, {
    method: "POST",
    headers: { ...headers, authorization: `Bearer ${testStack.ingestToken}` },
    body: body as Uint8Array<ArrayBuffer>,
  });
  const { ids = [] } = (await answer.json()) as { readonly ids?: readonly string[] };
  return { status: answer.status, ids };
}

const segment = encodeURIComponent;

test("every page shows HTML and scripts in an event as plain text, without executing them", async ({
  page,
  till,
  database,
}) => {
  const { expectText } = watchForInjection(page);
  for (const [at, markup] of sized([MARKUP.join("")], MARKUP).entries()) {
    const subject = `markup-${at}${markup}`;
    const details = { ...orderDetails(), customer: markup };
    const placed = tillEvent("shop.order.place", subject, details);
    const unknown = {
      ...tillEvent(`shop.${at}.${markup}`, subject, { [markup]: markup, list: [markup] }),
      id: `id-${at}${markup}`,
      correlationid: `c-${at}${markup}`,
    };
    await till.postEvent(placed);
    await till.postEvent(unknown);
    const ids = [placed.id, unknown.id];
    await expect.poll(async () => (await database.eventOutcomes(ids)).waiting).toBe(0);
    const { letters, instances, events } = await database.eventOutcomes(ids);
    expect(instances).toEqual([{ machine: "order", subject }]);
    expect(letters).toHaveLength(1);

    const instance = `/instances/order/${segment(subject)}`;
    await open(page, `${instance}?tab=context`);
    const story = page.getByRole("region", { name: "Instance details" });
    await expect(story).toContainText(SHOWN);
    for (const tab of await story.getByRole("tab").all()) {
      await tab.click();
      await expect(story).not.toContainText("Loading");
      await expectText(`${instance} ${await tab.textContent()}`);
    }
    await open(page, `/dead-letters/${letters[0]}`);
    await expect(page.getByRole("region", { name: "Envelope" })).toContainText(SHOWN);
    await expectText("the letter");
    for (const { id, correlationId } of events) {
      await open(page, `/conversations/${segment(correlationId)}?event=${segment(id)}`);
      const dock = page.getByRole("region", { name: "Envelope" });
      await expect(dock).not.toContainText("Loading");
      await expect(dock).toContainText(SHOWN);
      await expectText("the envelope");
    }
    for (const place of [
      ...LISTS,
      `/search?q=${segment(subject)}`,
      `/subjects/${segment(subject)}`,
    ]) {
      await open(page, place);
      await expectText(place);
    }
    await open(page, "/dead-letters");
    await expect(page.getByText(`markup-${at}`).first()).toBeVisible();
    await expectText("/dead-letters");
    await database.closeLettersOf(ids);
  }
});

// This test checks only the instances; `hostile-input.soak.test.tsx` renders the dead letters and envelopes of such
// requests.
test("the server survives malformed and malicious event requests, and shows the resulting instances without executing their content", async ({
  page,
  testStack,
  database,
}) => {
  const { expectText } = watchForInjection(page);
  const statuses = new Set<number>();
  const acceptedIds: string[] = [];
  for (let index = 0; index < REQUESTS; index += 1) {
    const { kind, headers, body } = hostileRequest(SEED, index, NAMES);
    const { status, ids } = await send(testStack, headers, body);
    expect([202, 400, 413, 415], `request ${index}, ${kind}`).toContain(status);
    statuses.add(status);
    acceptedIds.push(...ids);
  }
  expect([...statuses].sort()).toEqual([202, 400, 413, 415]);
  expect(acceptedIds.length).toBeGreaterThan(REQUESTS / 20);
  try {
    await expect
      .poll(async () => (await database.eventOutcomes(acceptedIds)).waiting, { timeout: 120_000 })
      .toBe(0);
    const { letters, instances } = await database.eventOutcomes(acceptedIds);
    expect(letters.length).toBeGreaterThan(REQUESTS / 40);
    for (const { machine, subject } of instances) {
      await open(page, `/instances/${segment(machine)}/${segment(subject)}`);
      await expectText(`instance ${subject}`);
    }
  } finally {
    await database.closeLettersOf(acceptedIds); // clean up, because other specs check the open dead letters
  }
});
