import type { Page } from "@playwright/test";

/** One machine: its heat map and its figures. */
export function machinePage(page: Page) {
  return {
    open: (machine: string) => page.goto(`/machines/${machine}`),
    state: (path: string) =>
      page.getByRole("region", { name: "Heat map" }).locator(`button[data-state="${path}"]`),
    row: (path: string) =>
      page.getByRole("table", { name: "States" }).getByRole("row", { name: path }),
  };
}

export type MachinePage = ReturnType<typeof machinePage>;
