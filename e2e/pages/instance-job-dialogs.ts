import type { Page } from "@playwright/test";

/** The dialog of a bulk action on instances, and the page of its job. */
export function instanceJobDialogs(page: Page) {
  const dialog = page.getByRole("dialog", { name: "Bulk action" });
  return {
    open: page.getByRole("button", { name: "Bulk action…" }),
    action: (name: string) => dialog.getByRole("button", { name, exact: true }),
    dryRun: dialog.getByRole("button", { name: "Start dry run" }),
    title: page.getByRole("heading", { level: 1 }),
    rows: page.getByRole("table", { name: "Instances in the job" }).getByRole("row"),
    dryRunReport: dialog.getByRole("region", { name: "Dry run" }),
    advanced: dialog.getByText("Advanced", { exact: true }),
    canary: dialog.getByLabel("Canary size"),
    reason: dialog.getByLabel(/^Reason/),
    apply: dialog.getByRole("button", { name: /\d instances?$/ }),
  };
}
