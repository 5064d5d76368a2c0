import { describe, expect, it } from "vitest";
import type { AlertReading, AlertRule, OpenAlert } from "./alert-rule.ts";
import { dueWorkReading } from "./due-work.ts";
import { planAlerts, RECOVER_AFTER_MS } from "./plan-alerts.ts";

const rule = (over: Partial<AlertRule> = {}): AlertRule => ({
  id: "r-1",
  name: "letters",
  signal: "new-letter",
  threshold: 3,
  machineId: undefined,
  channels: ["c-1"],
  quiet: undefined,
  enabled: true,
  ...over,
});
const reading = (value: number, subject = "mail"): AlertReading => ({
  signal: "new-letter",
  subject,
  value,
});
const open = (over: Partial<OpenAlert> = {}): OpenAlert => ({
  id: "a-1",
  ruleId: "r-1",
  subject: "mail",
  value: 3,
  silentMs: undefined,
  ...over,
});

describe("planAlerts", () => {
  it("raises an alert for each subject that reaches the threshold [OPS-01]", () => {
    const changes = planAlerts([rule()], [reading(3), reading(2, "order"), reading(9, "shop")], []);
    expect(changes.map((change) => change.kind === "raise" && change.summary)).toEqual([
      "mail: 3 new dead letters",
      "shop: 9 new dead letters",
    ]);
  });

  it("ignores readings of other signals, and readings of other machines if the rule is limited to one machine", () => {
    const other: AlertReading = { ...reading(9), signal: "overdue" };
    expect(planAlerts([rule({ machineId: "order" })], [reading(9), other], [])).toEqual([]);
  });

  it.each([
    [
      undefined,
      ["shop 90", "shop/feed/search 80", "shop/limited-call/pay/charge 75", "outbox/mail 65"],
    ],
    ["shop", ["shop 90", "shop/feed/search 80", "shop/limited-call/pay/charge 75"]],
    ["pay", ["shop 70", "shop/limited-call/pay/charge 75"]],
    ["search", ["shop/feed/search 80"]],
  ])("raises one alert per subject of due work, for a rule limited to %s", (machineId, raised) => {
    const readings = [
      dueWorkReading({ project: "shop", kind: "delivery", name: "pay", oldestSeconds: 70 }),
      dueWorkReading({ project: "shop", kind: "timer", name: "ship", oldestSeconds: 90 }),
      dueWorkReading({ project: "shop", kind: "feed", name: "search", oldestSeconds: 80 }),
      dueWorkReading({
        project: "shop",
        kind: "limited-call",
        name: "pay/charge",
        oldestSeconds: 75,
      }),
      dueWorkReading({ project: "", kind: "outbox", name: "mail", oldestSeconds: 65 }),
    ];
    const changes = planAlerts([rule({ signal: "oldest-waiting", machineId })], readings, []);
    expect(changes.map((one) => one.kind === "raise" && `${one.subject} ${one.value}`)).toEqual(
      raised,
    );
  });

  it("does not raise an open alert again, but updates its value", () => {
    expect(planAlerts([rule()], [reading(3)], [open()])).toEqual([]);
    expect(planAlerts([rule()], [reading(5)], [open()])).toEqual([
      { kind: "update", id: "a-1", value: 5, summary: "mail: 5 new dead letters" },
    ]);
  });

  it("marks an alert as recovered only after its value has stayed below the threshold for RECOVER_AFTER_MS", () => {
    const at = (silentMs: number | undefined) => planAlerts([rule()], [], [open({ silentMs })]);
    expect(at(undefined)).toEqual([{ kind: "silence", id: "a-1" }]);
    expect(at(RECOVER_AFTER_MS - 1)).toEqual([]);
    expect(at(RECOVER_AFTER_MS)).toMatchObject([{ kind: "recover", id: "a-1" }]);
  });

  it("keeps the same alert if the rule is breached again before it recovers", () => {
    const [change] = planAlerts([rule()], [reading(3)], [open({ silentMs: 30_000 })]);
    expect(change).toMatchObject({ kind: "update", id: "a-1" });
  });

  it.each([
    ["switched off", [rule({ enabled: false })], "rule-disabled"],
    ["deleted", [], "rule-deleted"],
  ])("immediately marks alerts as recovered if their rule was %s", (_what, rules, reason) => {
    expect(planAlerts(rules, [reading(9)], [open()])).toEqual([
      { kind: "recover", id: "a-1", rule: undefined, reason },
    ]);
  });
});
