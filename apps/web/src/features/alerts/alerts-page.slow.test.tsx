import { cleanup, screen } from "@testing-library/react";
import { afterEach, describe, expect, it } from "vitest";
import { renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import { AlertsPage } from "./alerts-page.tsx";

const ALERTS = {
  at: new Date(),
  open: [],
  openLeftOut: 0,
  past: [],
  watch: { owner: "w", evaluatedAt: new Date(), leads: true },
};
const RULE = {
  id: "r-1",
  name: "letters",
  signal: "new-letter",
  threshold: 1,
  machineId: undefined,
  channels: [],
  quiet: undefined,
  enabled: true,
};

afterEach(cleanup);

describe("AlertsPage", () => {
  it.each([
    [[], ALERTS, "Nothing is monitored: there are no rules."],
    [[{ ...RULE, enabled: false }], ALERTS, "Nothing is monitored: all rules are disabled."],
    [
      [RULE],
      { ...ALERTS, watch: {} },
      "Alert status is unknown until the rules are evaluated again.",
    ],
  ])(
    "does not show 'No active alerts' when no alert rule is being evaluated (case %#)",
    async (rules, alerts, words) => {
      renderWithMockServer(<AlertsPage />, {
        "session.me": () => ({ permissions: [], role: "viewer" }),
        "alerts.list": () => alerts,
        "alerts.rules": () => rules,
      });
      await screen.findByText(words);
      expect(screen.queryByText("No active alerts.")).toBeNull();
    },
  );

  it.each([
    ["Oldest due work", "Oldest due work"],
    ["Slow", "Oldest due work, rule Slow"],
  ])("names an alert's rule only if it differs from the signal (%s)", async (rule, words) => {
    const alert = {
      id: "a-1",
      signal: "oldest-waiting",
      summary: "late",
      rule,
      raisedAt: new Date(),
      notices: [],
    };
    renderWithMockServer(<AlertsPage />, {
      "session.me": () => ({ permissions: [], role: "viewer" }),
      "alerts.list": () => ({ ...ALERTS, open: [alert] }),
      "alerts.rules": () => [RULE],
    });
    expect((await screen.findByText("late")).nextElementSibling?.textContent).toBe(words);
  });

  it("warns of a channel whose secrets cannot be decrypted", async () => {
    const channels = [{ id: "c-1", name: "pager", problem: "its secrets cannot be decrypted" }];
    renderWithMockServer(<AlertsPage />, {
      "session.me": () => ({ permissions: [], role: "viewer" }),
      "alerts.list": () => ALERTS,
      "alerts.rules": () => [{ ...RULE, channels }],
    });
    expect(await screen.findByText(/pager: its secrets cannot be decrypted/)).toBeDefined();
  });

  it("shows a rule that another user created, without a reload", async () => {
    let rules: readonly object[] = [];
    const { hint } = renderWithMockServer(<AlertsPage />, {
      "session.me": () => ({ permissions: [], role: "viewer" }),
      "alerts.list": () => ALERTS,
      "alerts.rules": () => rules,
    });
    await screen.findByText("No alert rules.");
    rules = [RULE];
    await hint({ audit: true });
    expect(await screen.findByText("letters")).toBeDefined();
  });
});
