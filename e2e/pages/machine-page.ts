import type { Page } from "@playwright/test";

/** One machine: where its instances are now. */
export function machinePage(page: Page) {
  return {
    open: (machine: string) => page.goto(`/machines/${machine}?figures=now`),
    state: (path: string) =>
      page.getByRole("region", { name: "Diagram" }).locator(`button[data-state="${path}"]`),
    row: (path: string) =>
      page.getByRole("table", { name: "States" }).getByRole("row", { name: path }),
  };
}

export type MachinePage = ReturnType<typeof machinePage>;
