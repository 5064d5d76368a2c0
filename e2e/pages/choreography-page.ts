import type { Page } from "@playwright/test";

/** The map of event producers and consumers. */
export function choreographyPage(page: Page) {
  const map = page.getByRole("region", { name: "Map", exact: true });
  return {
    open: () => page.goto("/choreography"),
    title: page.getByRole("heading", { level: 1 }),
    /** A machine, service or sender on the map. */
    place: (kind: "machine" | "service" | "outside", name: string) =>
      map.locator(`[data-place="${kind}:${name}"]`),
    arrow: (from: string, to: string) => map.locator(`[data-arrow="${from} → ${to}"]`),
    /** Each node's position in the layout, which zooming does not change. */
    layout: () =>
      map
        .locator(".react-flow__node")
        .evaluateAll((nodes) =>
          nodes.map(({ dataset, style }) => `${dataset.id} ${style.transform}`),
        ),
    selected: (name: string) => page.getByRole("region", { name: `Selected: ${name}` }),
    instancesOf: (name: string) =>
      page
        .getByRole("region", { name: `Selected: ${name}` })
        .getByRole("link", { name: /in flight$/ }),
    find: page.getByRole("combobox", { name: "Find a machine, event type or subject" }),
    path: (subject: string) => page.getByRole("region", { name: `Path of ${subject}` }),
    findings: page.getByRole("region", { name: "Findings" }),
    table: page.getByRole("button", { name: "Table" }),
    row: (type: string) =>
      page.getByRole("table", { name: "Event flows" }).getByRole("row", { name: type }),
  };
}

export type ChoreographyPage = ReturnType<typeof choreographyPage>;
