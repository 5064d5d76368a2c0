import { expect, test } from "../fixtures/test.ts";

/**
 * A page, its empty state, and what it shows to a user with the viewer role. `page-states.test.tsx` tests the loading
 * and error states.
 */
interface PageStates {
  readonly name: string;
  readonly path: string;
  /** How to reach the empty state: open another URL, or empty these tables. */
  readonly empty: {
    readonly path?: string;
    readonly tables?: readonly string[];
    readonly says: string;
  };
  /** What a viewer sees, and the buttons that a viewer must not see. */
  readonly viewer: { readonly sees: string | RegExp; readonly lacks: readonly string[] };
}

const PAGES: readonly PageStates[] = [
  {
    name: "Incidents",
    path: "/",
    empty: { tables: ["machine"], says: "No machine is registered yet." },
    viewer: { sees: "Incidents", lacks: ["Start an instance", "Retry", "Restart"] },
  },
  {
    name: "Queues and workers",
    path: "/pipes",
    empty: {
      tables: ["work_count", "work_entry"],
      says: "Nothing was dispatched in the last 1 h.",
    },
    viewer: { sees: "Dispatchers", lacks: ["Release", "Move"] },
  },
  {
    name: "Alerts",
    path: "/alerts",
    empty: { tables: ["alert", "alert_rule"], says: "No alert rules." },
    viewer: { sees: "Rules", lacks: ["New rule", "Change rule"] },
  },
  {
    name: "Audit",
    path: "/audit",
    empty: { path: "/audit?q=never-there", says: "No matching entries." },
    viewer: { sees: "Audit", lacks: [] },
  },
  {
    name: "Settings, channels",
    path: "/settings/channels",
    empty: { tables: ["alert_channel"], says: "No alert channels yet." },
    viewer: { sees: /Your role, viewer, may not see alert channels/, lacks: ["New channel"] },
  },
];

for (const { name, path, empty, viewer } of PAGES) {
  test.describe(`the ${name} page`, () => {
    test.describe.configure({ timeout: 300_000 }); // each test loads several pages, possibly on a slow machine

    test("shows an empty-state message when there is no data", async ({ page, database }) => {
      await database.withEmptyTables(empty.tables ?? [], async () => {
        await page.goto(empty.path ?? path);
        await expect(page.getByText(empty.says).first()).toBeVisible();
      });
    });

    test("shows a user with the viewer role only the permitted content and actions", async ({
      page,
      database,
    }) => {
      await database.withRole("viewer", async () => {
        await page.goto(path);
        await expect(page.getByRole("main").getByText(viewer.sees).first()).toBeVisible();
        for (const button of viewer.lacks) {
          await expect(page.getByRole("button", { name: new RegExp(`^${button}`) })).toHaveCount(0);
        }
      });
    });
  });
}

test("the audit log is shown while its hash chain is still being verified", async ({ page }) => {
  await page.route(/audit\.verification/, () => undefined); // leave these requests unanswered
  await page.goto("/audit?q=never-there");
  await expect(page.getByText("No matching entries.")).toBeVisible();
  await expect(page.getByText("Checking the chain…")).toBeVisible();
});
