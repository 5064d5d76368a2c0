import type { Page } from "@playwright/test";

/** The `data-mark` values of states that the instance is currently in. */
const TOKENS = ["active", "waiting", "compensating", "stuck", "overdue", "dead"] as const;
const WITH_TOKEN = TOKENS.map((mark) => `[data-mark=${mark}]`).join(", ");

/** One instance: its summary, chart and steps. */
export function instancePage(page: Page) {
  const chart = page.getByRole("group", { name: /^Chart / });
  const answers = page.getByRole("region", { name: "Summary" });
  const state = (path: string) => chart.locator(`button[data-state="${path}"]`);
  const timeline = page.getByRole("tabpanel", { name: "Timeline" });
  return {
    open: (machine: string, subject: string, query = "") =>
      page.goto(`/instances/${machine}/${subject}${query}`),
    /** A saga opens on its steps. This opens its statechart and history. */
    openStatechart: (machine: string, subject: string) =>
      page.goto(`/instances/${machine}/${subject}?view=statechart`),
    /** Load the statechart and its layout worker before the instance exists, for a test that must act before a held call times out. */
    openBeforeStart: async (machine: string, subject: string) => {
      const worker = page.waitForEvent("worker");
      await page.goto(`/instances/${machine}/${subject}?view=statechart`);
      await (await worker).evaluate("0"); // resolves once the worker's script has run
      await page.getByText(/ has no instance for /).waitFor();
    },
    visit: (link: string) => page.goto(link),
    title: page.getByRole("heading", { level: 1 }),
    diagnosis: page.getByRole("region", { name: "Diagnosis" }),
    answers,
    chart,
    view: (name: "Steps" | "Statechart") =>
      page.getByRole("group", { name: "Saga view" }).getByRole("button", { name }),
    /** A saga's step in the diagram, and in the list. */
    node: (step: string) => page.locator(`.react-flow__node [data-step="${step}"]`),
    row: (step: string) => page.locator(`[data-row="${step}"]`),
    arrows: chart.locator("svg .arrow"),
    state,
    zoom: async () =>
      Number(
        /scale\((.+)\)/.exec(
          (await chart.locator(".react-flow__viewport").getAttribute("style")) ?? "",
        )?.[1],
      ),
    /** The current states, excluding their parent states. Empty once the instance has finished. */
    tokens: chart.locator(`button:is(${WITH_TOKEN}):not([data-container])`),
    steps: page.getByRole("button", { name: /^Revision \d+, / }),
    currentStep: page.locator("[aria-current=step]"),
    stepCount: page.getByText(/^revision \d+ of \d+$/),
    followingLive: page.getByText("following live"),
    followLive: page.getByRole("button", { name: "follow live" }),
    timeline,
    risks: page.getByRole("region", { name: "What can still fail" }),
    timers: page.getByRole("region", { name: "Timers" }),
    selectedState: page.getByRole("region", { name: "Selected state" }),
    act: page.getByRole("button", { name: "Act…" }),
    actions: {
      dialog: page.getByRole("dialog", { name: "Act on this instance" }),
      kind: (name: string) =>
        page.getByRole("group", { name: "Action" }).getByRole("button", { name }),
      more: page.getByRole("button", { name: "More actions" }),
      answer: page.getByLabel(/^Result/),
      dryRun: page.getByRole("dialog").getByRole("button", { name: "Run again" }),
      step: page.getByLabel("Rewind to after"),
      event: page.getByLabel("Event", { exact: true }),
      reason: page.getByLabel(/^Reason/),
      outcome: page.getByRole("region", { name: "Dry run" }),
      compensate: page
        .getByRole("dialog")
        .locator("footer")
        .getByRole("button", { name: "Cancel and compensate" }),
      submit: page.getByRole("button", { name: /^(Send|Resume|Skip|Rewind|Terminate) the/ }),
    },
    exportMenu: page.getByRole("button", { name: "Export the chart" }),
    saveAs: (kind: "SVG" | "PNG") => page.getByRole("menuitem", { name: `Save as ${kind}` }),
    conversation: page.getByRole("link", { name: "Conversation", exact: true }),
    noInstance: page.getByText(/ has no instance for /),
    /** Set a marker that a full page load would clear; `isSameVisit` checks for it. */
    markVisit: () => page.evaluate("globalThis.e2eVisit = true"),
    isSameVisit: () => page.evaluate<boolean>("globalThis.e2eVisit === true"),
    /** Start recording when the page first shows each step count. */
    watchSteps: () => page.evaluate(WATCH_STEPS),
    /** When each step count was first shown, in epoch milliseconds. */
    seenSteps: () => page.evaluate<Readonly<Record<string, number>>>("globalThis.e2eSteps"),
  };
}

export type InstancePage = ReturnType<typeof instancePage>;

const WATCH_STEPS = `
  globalThis.e2eSteps = {};
  new MutationObserver(() => {
    const [, revision] = /revision \\d+ of (\\d+)/.exec(document.body.textContent) ?? [];
    if (revision !== undefined) globalThis.e2eSteps[revision] ??= Date.now();
  }).observe(document.body, { childList: true, characterData: true, subtree: true });
`;
