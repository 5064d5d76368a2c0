import type { Page } from "@playwright/test";

/** One dead letter, with its dry run and its replay. */
export function letterPage(page: Page) {
  const card = page.getByRole("region", { name: "Replay", exact: true });
  const envelope = page.getByRole("region", { name: "Envelope" });
  return {
    open: (id: string) => page.goto(`/dead-letters/${id}`),
    title: page.getByRole("heading", { level: 1 }),
    wrong: page.getByRole("region", { name: "What went wrong" }),
    masks: envelope.getByText("redacted", { exact: true }),
    verdict: card.getByRole("status"),
    branches: card.getByRole("listitem"),
    /** Repeat the dry run and wait for its report. */
    runAgain: async () => {
      const answered = page.waitForResponse((response) => /dryRun/.test(response.url()));
      await card.getByRole("button", { name: "Run again" }).click();
      await answered;
    },
    /** The dry run, and then the result of the command. */
    outcome: card.getByRole("region", { name: "Dry run" }),
    reason: card.getByLabel(/^Reason/),
    /** The confirm button. For a call, it follows the choice of the same name. */
    replay: card.getByRole("button", { name: /^(Replay 1 dead letter|Retry the call)$/ }).last(),
    resolved: page.getByRole("main").getByText("resolved", { exact: true }),
    history: page.getByRole("region", { name: "History" }),
  };
}

export type LetterPage = ReturnType<typeof letterPage>;
