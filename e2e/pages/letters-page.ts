import type { Page } from "@playwright/test";
import { sumByName } from "../fixtures/command-line.ts";

/** The list of dead letters with their causes. */
export function lettersPage(page: Page) {
  const list = page.getByRole("region", { name: "Dead letters", exact: true });
  const table = page.getByRole("table", { name: "Dead letters" });
  const causes = page.getByRole("region", { name: "Causes" });
  const cause = (text: string | RegExp) => causes.getByRole("button").filter({ hasText: text });
  return {
    open: (query = "") => page.goto(`/dead-letters${query}`),
    causes,
    /** The dead letter count of each listed cause, by title. */
    causeCounts: async () => {
      const listed = await causes.getByRole("listitem").evaluateAll((items) =>
        items.map((item) => {
          const [title, letters] = item.querySelectorAll("b");
          return [title?.title ?? "", Number(letters?.textContent?.replaceAll(",", ""))] as const;
        }),
      );
      return sumByName(listed);
    },
    /** The subjects of the dead letters on this page, from top to bottom. */
    subjects: () => table.getByRole("link").allTextContents(),
    table,
    /** One link per row. */
    links: table.getByRole("link"),
    link: (subject: string) => table.getByRole("link", { name: subject, exact: true }),
    empty: page.getByText(/^No (matching )?dead letters\.$/),
    choose: (subject: string) =>
      table
        .getByRole("checkbox", { name: new RegExp(`^Select ${subject},`) })
        .check({ force: true }),
    exclude: (subject: string) =>
      table
        .getByRole("checkbox", { name: new RegExp(`^Select ${subject},`) })
        .uncheck({ force: true }),
    chooseEverything: () => list.getByRole("button", { name: /^Select all/ }).click(),
    act: (name: string) => list.getByRole("button", { name, exact: true }).click(),
    cause,
    /** The page applies a filter after the URL has changed, and then clears any selection that was made in between. */
    filterByCause: async (text: string) => {
      await cause(text).click();
      await causes.getByRole("button", { pressed: true }).filter({ hasText: text }).waitFor();
    },
    triage: page.getByRole("region", { name: "Assignee and notes" }),
    tryAgain: () => list.getByRole("button", { name: "Try again" }).click(),
    unreadable: page.getByText("Dead letters could not be loaded"),
  };
}

export type LettersPage = ReturnType<typeof lettersPage>;
