import type { Page } from "@playwright/test";

/** The two dialogs of a bulk action on instances: one to choose the action, and one to apply it after its dry run. */
export function instanceJobDialogs(page: Page) {
  const choice = page.getByRole("dialog", { name: "Bulk action" });
  const consent = page.getByRole("dialog", { name: /\d instances?$/ });
  return {
    open: page.getByRole("button", { name: "Bulk action…" }),
    action: (name: string) => choice.getByRole("button", { name, exact: true }),
    dryRun: choice.getByRole("button", { name: "Start dry run" }),
    title: page.getByRole("heading", { level: 1 }),
    rows: page.getByRole("table", { name: "Instances in the job" }).getByRole("row"),
    review: page.getByRole("button", { name: /\d instances?…$/ }),
    advanced: consent.getByText("Advanced", { exact: true }),
    canary: consent.getByLabel("Canary size"),
    reason: consent.getByLabel(/^Reason/),
    apply: consent.getByRole("button", { name: /\d instances?$/ }),
  };
}
