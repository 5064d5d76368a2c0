import type { Page } from "@playwright/test";

/** One subject: its diagnosis, and the tabs of its machines and timeline. */
export function subjectPage(page: Page) {
  const diagnosis = page.getByRole("region", { name: "Diagnosis" });
  const tabs = page.getByRole("navigation", { name: "Subject" });
  return {
    title: page.getByRole("heading", { level: 1 }),
    /** The diagnosis banner, which also appears at the top of an instance's page. */
    diagnosis,
    dryRun: diagnosis.getByRole("link", { name: "Open dry run" }),
    machines: tabs.locator("a[href^='/instances/']"),
    tab: (name: "Timeline" | "Dead letters") => tabs.getByRole("link", { name }),
    machine: (name: string) => tabs.getByRole("link", { name: new RegExp(`^${name} `) }),
    timeline: page.getByRole("region", { name: "Timeline" }),
  };
}

export type SubjectPage = ReturnType<typeof subjectPage>;
