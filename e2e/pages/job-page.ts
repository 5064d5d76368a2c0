import type { Page } from "@playwright/test";

/** A replay job's page, and the list of jobs. */
export function jobPage(page: Page) {
  const title = page.getByRole("heading", { level: 1 });
  const progress = page.getByRole("region", { name: "Progress" });
  const pace = page.getByRole("region", { name: "Limits" });
  const letters = page.getByRole("table", { name: "Dead letters in the job" });
  const which = page.getByRole("group", { name: "Filter by status" });
  return {
    open: (id: string, query = "") => page.goto(`/replay-jobs/${id}${query}`),
    openList: () => page.goto("/replay-jobs"),
    title,
    list: page.getByRole("table", { name: "Replay jobs" }),
    /** The job id in the URL. */
    id: () => new URL(page.url()).pathname.split("/").at(-1) ?? "",
    /** The job's status next to the title. Scoped to the title because the phases have the same names. */
    state: (name: string) => title.locator("..").getByText(name, { exact: true }),
    progress,
    pace,
    letters,
    which: (name: RegExp) => which.getByRole("button", { name }),
    /** Dead letter counts by status. Statuses with a count of zero are omitted, except for failed. */
    counts: async () => {
      const labels = await which.getByRole("button").allTextContents();
      return Object.fromEntries(
        labels.map((label) => {
          const [, name = label, count = ""] = /^(.+) ([\d,]+)$/.exec(label) ?? [];
          return [name, Number(count.replaceAll(",", ""))];
        }),
      );
    },
    /** The subjects of the dead letters on this page, in job order. */
    subjects: () => letters.locator("tbody tr td:nth-child(2)").allTextContents(),
    setRate: async (rate: string) => {
      await pace.getByLabel(/^Rate/).fill(rate);
      await pace.getByRole("button", { name: "Save limits" }).click();
    },
    change: async (
      name: "Pause" | "Resume" | "Cancel the job…",
      confirm: string,
      reason: string,
    ) => {
      await pace.getByRole("button", { name, exact: true }).click();
      await pace.getByLabel(/^Reason/).fill(reason);
      await pace.getByRole("button", { name: confirm }).click();
    },
  };
}

export type JobPage = ReturnType<typeof jobPage>;
