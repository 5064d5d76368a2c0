import type { Page } from "@playwright/test";

/** The envelopes that share a correlation id. */
export function conversationPage(page: Page) {
  const graph = page.getByRole("region", { name: "Graph" });
  const dock = page.getByRole("region", { name: "Envelope" });
  const box = (type: string) => graph.locator(`button[data-box][title="${type}"]`);
  return {
    open: (correlationId: string, query = "") =>
      page.goto(`/conversations/${correlationId}${query}`),
    title: page.getByRole("heading", { level: 1 }),
    boxes: graph.locator("button[data-box]"),
    box,
    /** The button that switches to a view. */
    view: (name: "Graph" | "Sequence") => graph.getByRole("button", { name, exact: true }),
    /** The drawing, located by its ARIA role description. */
    drawing: (kind: "causation graph" | "sequence") =>
      graph.locator(`[aria-roledescription="${kind}"]`),
    /** The event types of the rendered boxes or rows, from top to bottom. */
    types: () =>
      graph.locator("button[data-box]").evaluateAll((boxes) =>
        boxes
          .map((box) => ({ type: box.title, top: box.getBoundingClientRect().top }))
          .sort((a, b) => a.top - b.top)
          .map(({ type }) => type),
      ),
    selected: graph.locator("button[data-box][aria-pressed=true]"),
    counts: graph.getByRole("status"),
    groupBy: graph.getByRole("combobox", { name: "Group repeats" }),
    more: graph.getByRole("button", { name: /^Show more of/ }),
    /** The x coordinate of an envelope's box. */
    leftOf: async (type: string) => (await box(type).boundingBox())?.x ?? Number.NaN,
    dock,
    dockTitle: dock.getByRole("heading", { level: 2 }).first(),
    masks: dock.getByText("redacted", { exact: true }),
  };
}

export type ConversationPage = ReturnType<typeof conversationPage>;
