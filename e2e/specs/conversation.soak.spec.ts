import { expect, test } from "../fixtures/test.ts";
import { CARD_NUMBER } from "../fixtures/till.ts";

test.describe("the conversation of an order", () => {
  test("draws the causation graph, and shows an envelope with its secrets masked", async ({
    page,
    instance,
    conversation,
    till,
  }) => {
    const placed = await till.placeOrder("order-440");
    await instance.open("order", "order-440");
    await expect(instance.state("completed")).toHaveAttribute("data-mark", "done");
    await instance.conversation.click();
    await expect(conversation.title).toHaveText("order-440");
    await expect(page).toHaveURL(`/conversations/${placed.correlationid}?subject=order-440`);

    await expect(conversation.boxes).toHaveCount(CHAIN.length);
    await expect(conversation.selected, "it opens on the whole chain").toHaveCount(0);
    for (const type of CHAIN) await expect(conversation.box(type)).toBeInViewport({ ratio: 1 });
    const lefts = await Promise.all(CHAIN.map((type) => conversation.leftOf(type)));
    expect(lefts, "each is drawn to the right of what caused it").toEqual(
      lefts.toSorted((a, b) => a - b),
    );
    expect(new Set(lefts).size).toBe(CHAIN.length);

    await conversation.box("order.placed").click();
    await expect(conversation.dockTitle).toHaveText("order.placed");
    await expect(conversation.dock).toContainText("shop.order.place");
    await expect(conversation.dock).toContainText("payment processed it");
    await expect(conversation.masks.first()).toBeVisible();
    expect(await page.content()).not.toContain(CARD_NUMBER);

    await page.reload(); // the selected envelope is stored in the URL
    await expect(conversation.dockTitle).toHaveText("order.placed");
  });

  test("keeps the selected envelope when the keyboard switches between the graph and sequence views", async ({
    page,
    instance,
    conversation,
    till,
    shell,
  }) => {
    const placed = await till.placeOrder("order-441");
    await instance.open("order", "order-441");
    await expect(instance.state("completed")).toHaveAttribute("data-mark", "done");
    await conversation.open(placed.correlationid, `?event=${placed.id}`);
    await shell.untilReady();
    await expect(conversation.boxes).toHaveCount(CHAIN.length);

    await page.keyboard.press("2");
    await expect(conversation.drawing("sequence")).toBeVisible();
    await expect(page).toHaveURL(/view=sequence/);
    await expect.poll(conversation.types, "effects stand under their causes").toEqual(CHAIN);

    await conversation.box("shop.order.place").focus();
    await page.keyboard.press("ArrowRight");
    await expect(conversation.box("order.placed")).toBeFocused();
    await page.keyboard.press("ArrowDown");
    await expect(conversation.box("payment.captured")).toBeFocused();
    await page.keyboard.press("Enter");
    await expect(conversation.dockTitle).toHaveText("payment.captured");
    await page.keyboard.press("ArrowLeft");
    await expect(conversation.box("order.placed")).toBeFocused();

    await page.keyboard.press("e"); // collapse the descendants, which include the selected envelope
    await expect(conversation.boxes).toHaveCount(2);
    await expect(conversation.dockTitle).toHaveText("order.placed");
    await expect(conversation.counts).toContainText("3 behind 1 collapsed box");
    await page.reload();
    await expect(conversation.drawing("sequence")).toBeVisible();
    await expect(conversation.boxes).toHaveCount(2);
    await conversation.box("order.placed").focus();
    await page.keyboard.press("e");
    await expect(conversation.boxes).toHaveCount(CHAIN.length);

    await page.keyboard.press("1");
    await expect(conversation.drawing("causation graph")).toBeVisible();
    await page.goBack();
    await expect(conversation.drawing("sequence")).toBeVisible();

    await conversation.open(placed.correlationid, "?view=time");
    await expect(conversation.drawing("causation graph")).toBeVisible();
  });
});

/** The events of an order that is paid and packed. Each is caused by the previous one. */
const CHAIN = [
  "shop.order.place",
  "order.placed",
  "payment.captured",
  "parcel.packed",
  "order.completed",
];
