import type { Page } from "@playwright/test";

export function instancesPage(page: Page) {
  const table = page.getByRole("table", { name: "Instances" });
  const menu = (name: string | RegExp) =>
    page.getByRole("main").locator("button[aria-haspopup]", { hasText: name });
  return {
    open: (query = "") => page.goto(`/instances${query}`),
    table,
    rows: table.getByRole("row"),
    row: (subject: string) => table.getByRole("row", { name: subject }),
    link: (subject: string) => table.getByRole("link", { name: subject, exact: true }),
    /** The status line that names the instances selected for comparison. */
    chosen: page.getByRole("region", { name: "Instances" }).getByRole("status"),
    choose: (subject: string, machine: string) =>
      table
        .getByRole("checkbox", { name: `Select ${subject}, ${machine}`, exact: true })
        .check({ force: true }),
    compare: page.getByRole("button", { name: "Compare", exact: true }),
    columns: table.getByRole("columnheader"),
    subjectBox: page.getByRole("textbox", { name: "Subject begins with" }),
    filter: (label: "Machine" | "Version" | "State" | "Status" | "Phase" | "Age" | "Order") =>
      page.getByRole("combobox", { name: label }),
    clear: page.getByRole("button", { name: "Clear filters" }).first(),
    menu,
    column: (label: string) => page.getByRole("menuitemcheckbox", { name: label, exact: true }),
    viewName: page.getByRole("textbox", { name: "Save this view as" }),
    forEveryone: page.getByRole("checkbox", { name: /Share with everyone/ }),
    keepView: page.getByRole("button", { name: /^(Save|Share) view$/ }),
    view: (name: string) => page.getByRole("link", { name, exact: true }),
    removeView: (name: string) => page.getByRole("button", { name: `Remove ${name}` }),
    export: (format: "CSV" | "JSON") =>
      page.getByRole("menuitem", { name: new RegExp(`^${format}`) }),
  };
}

export type InstancesPage = ReturnType<typeof instancesPage>;
