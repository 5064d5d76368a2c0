import type { Page } from "@playwright/test";

/** The "Queues and workers" page. */
export function pipesPage(page: Page) {
  const region = (name: string) => page.getByRole("region", { name });
  return {
    open: () => page.goto("/pipes"),
    worker: (pid: number) =>
      page
        .getByRole("table", { name: "Workers" })
        .getByRole("row")
        .filter({ hasText: `${pid}` }),
    timers: region("Timers"),
    outbox: region("Outbox"),
    backlog: region("Backlog"),
    lookBack: (range: string) =>
      page
        .getByRole("group", { name: "Time range" })
        .getByRole("button", { name: range, exact: true })
        .click(),
    feeds: region("Feeds"),
  };
}

export type PipesPage = ReturnType<typeof pipesPage>;
