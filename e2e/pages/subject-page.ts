import type { Page } from "@playwright/test";

/** One subject: its diagnosis, every machine's position, and its timeline. */
export function subjectPage(page: Page) {
  const diagnosis = page.getByRole("region", { name: "Diagnosis" });
  const machines = page.getByRole("region", { name: "Machines" });
  return {
    title: page.getByRole("heading", { level: 1 }),
    /** The diagnosis banner, which also appears at the top of an instance's page. */
    diagnosis,
    dryRun: diagnosis.getByRole("link", { name: "Open dry run" }),
    machines: machines.getByRole("link"),
    machine: (name: string) => machines.getByRole("link", { name: new RegExp(`^${name} `) }),
    timeline: page.getByRole("region", { name: "Timeline" }),
  };
}

export type SubjectPage = ReturnType<typeof subjectPage>;
