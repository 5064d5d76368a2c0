import { expect, type Page } from "@playwright/test";

/** A link in the navigation rail. */
export type Place =
  | "Incidents"
  | "Instances"
  | "Machines"
  | "Choreography"
  | "Dead letters"
  | "AsyncAPI"
  | "Runtime"
  | "Settings";

const CUT_OFF = `[...document.querySelectorAll("main, main table")].flatMap((element) => {
  const { scrollWidth, clientWidth, scrollHeight, clientHeight } = element.parentElement;
  if (element.caption) return scrollWidth > clientWidth + 1 ? [element.caption.textContent] : [];
  return getComputedStyle(element).overflowY === "auto" && scrollHeight > clientHeight ? ["page"] : [];
})`;

/** The frame around every page: the navigation rail, search palette, keyboard shortcuts and banners. */
export function shell(page: Page) {
  const rail = page.getByRole("navigation", { name: "Main" });
  const palette = page.getByRole("dialog", { name: "Search" });
  const person = page.getByRole("complementary").getByRole("button", { name: /admin$/ });
  const place = (name: Place) => rail.getByRole("link", { name });
  return {
    place,
    tab: (name: string) =>
      page.getByRole("navigation", { name: "Section" }).getByRole("link", { name }),
    /** The current tab, or the last breadcrumb of a page without tabs. */
    currentPage: page.getByRole("banner").locator("[aria-current=page]"),
    menuButton: page.getByRole("button", { name: "Menu", exact: true }),
    menu: page.getByRole("dialog", { name: "Menu" }),
    /** Wait until the page handles keyboard shortcuts and has loaded its data. */
    untilReady: () => expect(page.getByRole("complementary")).toContainText("shop"),
    currentPlace: rail.locator("[aria-current=page]"),
    person,
    signOut: async () => {
      await person.click();
      await page.getByRole("menuitem", { name: "Sign out" }).click();
    },
    searchButton: page.getByRole("banner").getByRole("button", { name: /^Search/ }),
    palette,
    paletteBox: palette.getByRole("combobox"),
    paletteOptions: palette.getByRole("option"),
    keys: page.getByRole("dialog", { name: "Keyboard shortcuts" }),
    liveness: page.getByRole("banner").getByRole("status"),
    noWorker: page.getByText("No worker is alive."),
    notFound: page.getByRole("heading", { name: "Page not found" }),
    loading: page.getByRole("main").locator("[aria-busy=true]"),
    errors: page.getByRole("main").getByRole("alert"),
    /** The horizontal overflow of the page's content, in pixels. */
    overflow: () =>
      page.evaluate<number>(
        "(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)(document.querySelector('main').parentElement)",
      ),
    /** How far the document itself can scroll, in pixels. It should be 0, because only the content area may scroll. */
    documentScroll: () =>
      page.evaluate<number>("document.documentElement.scrollHeight - innerHeight"),
    /** The tables that are wider than their card, and "page" if a page whose panels scroll is taller than the window. */
    cutOff: () => page.evaluate<readonly string[]>(CUT_OFF),
    theme: page.locator("html"),
    chooseTheme: (name: "Light" | "Dark") =>
      page.getByRole("group", { name: "Theme" }).getByRole("button", { name }).click(),
  };
}

export type Shell = ReturnType<typeof shell>;
