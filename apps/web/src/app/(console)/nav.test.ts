import { expect, it } from "vitest";
import { findSection } from "@/features/shell/nav-entry.ts";
import { navSections } from "./nav.ts";

const sections = navSections({});

it("has at most nine entries, two of which open Dead letters and AsyncAPI", () => {
  expect(sections.length).toBeLessThanOrEqual(9);
  expect(sections.map(({ pages }) => pages[0].href)).toEqual(
    expect.arrayContaining(["/dead-letters", "/asyncapi"]),
  );
});

it("leads a role that is limited to machines to no page that it may not read", () => {
  const role = { permissions: ["view", "readAudit"], machines: ["payment"] } as const;
  const limited = navSections({}, 0, role);
  const pages = ["/choreography", "/pipes", "/alerts", "/audit", "/dead-letters"];
  expect(pages.filter((page) => findSection(limited, page))).toEqual(["/dead-letters"]);
});

it("keeps the released shortcuts, and gives no key to two pages", () => {
  const keys = sections.flatMap(({ pages, otherPages = [] }) =>
    [...pages, ...otherPages].flatMap(({ key, href }) => (key ? [[key, href] as const] : [])),
  );
  expect(new Map(keys).size).toBe(keys.length);
  expect(Object.fromEntries(keys)).toMatchObject({
    o: "/",
    h: "/machines",
    i: "/instances",
    f: "/failed-sagas",
    c: "/conversations",
    m: "/choreography",
    d: "/dead-letters",
    r: "/replay-jobs",
    a: "/asyncapi",
    p: "/pipes",
    l: "/alerts",
  });
});

it.each([
  ["/subjects/order-42", "Instances"],
  ["/conversations/abc", "Instances"],
  ["/choreography", "Choreography"],
  ["/audit", "Settings"],
  ["/replay-jobs/j-1", "Incidents"],
  ["/search", undefined],
])("places %s in the section %s", (pathname, label) => {
  expect(findSection(sections, pathname)?.label).toBe(label);
});

it("hides the sections about machines in a project that has only dead-letter sources", () => {
  expect(navSections({ hasOnlySources: true }).map(({ label }) => label)).toEqual([
    "Incidents",
    "Dead letters",
    "AsyncAPI",
    "Runtime",
    "Settings",
  ]);
});

it("keeps the map if such a project also observes services", () => {
  const labels = navSections({ hasOnlySources: true, hasServices: true }).map(({ label }) => label);
  expect(labels.slice(0, 4)).toEqual(["Incidents", "Dead letters", "Choreography", "AsyncAPI"]);
});

it("has one count, that of what needs a person", () => {
  const counted = navSections({ instancesActive: 201, lettersOpen: 202 }, 3).filter(
    ({ count }) => count,
  );
  expect(counted).toMatchObject([{ label: "Incidents", count: 3 }]);
});
