import type { Page } from "@playwright/test";

/** The dialog for a bulk action on a frozen selection of dead letters. */
export function bulkDialog(page: Page) {
  const dialog = page.getByRole("dialog");
  return {
    dialog,
    dryRunReport: dialog.getByRole("region", { name: "Dry run" }),
    listed: (name: "Included" | "Excluded") =>
      dialog.getByRole("list", { name }).getByRole("listitem"),
    advanced: dialog.getByText("Advanced", { exact: true }),
    first: dialog.getByLabel(/^Canary size/),
    rate: dialog.getByLabel(/^Rate limit/),
    reason: dialog.getByLabel(/^Reason/),
    typed: dialog.getByLabel(/^Type \d+ to confirm/),
    confirm: (name: RegExp) => dialog.getByRole("button", { name }),
  };
}

export type BulkDialog = ReturnType<typeof bulkDialog>;
