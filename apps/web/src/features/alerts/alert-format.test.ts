import { describe, expect, it } from "vitest";
import {
  alertSubjectPath,
  formatNoticeStatus,
  formatRuleCondition,
  isFailing,
  type Notice,
  type Rule,
} from "./alert-format.ts";

const rule = (over: Partial<Rule>): Rule => ({
  id: "r",
  name: "r",
  signal: "new-letter",
  threshold: 3,
  machineId: undefined,
  channels: [],
  quiet: undefined,
  enabled: true,
  ...over,
});
const notice = (over: Partial<Notice>): Notice => ({
  id: "1",
  channel: "on call",
  kind: "raised",
  attempts: 0,
  dueAt: new Date(0),
  endedAt: undefined,
  outcome: undefined,
  lastError: undefined,
  ...over,
});

describe("formatRuleCondition", () => {
  it.each([
    [{}, "at least 3 dead letters per consumer in 5 min"],
    [{ threshold: 1 }, "at least 1 dead letter per consumer in 5 min"],
    [{ machineId: "mail" }, "at least 3 dead letters per consumer in 5 min, for mail only"],
    [{ signal: "no-worker" }, "no worker is alive"],
    [{ signal: "compensation-ratio", threshold: 0.1 }, "at least 10 % compensated in an hour"],
    [{ signal: "of another version" }, "at least 3"],
  ])("describes the condition of the rule %j", (over, words) => {
    expect(formatRuleCondition(rule(over))).toBe(words);
  });
});

describe("formatNoticeStatus", () => {
  it.each([
    [{}, "will notify on call", false],
    [{ outcome: "sent", attempts: 1 }, "notified on call", false],
    [{ outcome: "sent", kind: "recovered" }, "notified on call (recovery)", false],
    [{ attempts: 2, lastError: "503" }, "retrying on call after 2 attempts: 503", true],
    [{ outcome: "gave up", lastError: "503" }, "failed to notify on call: 503", true],
    [{ outcome: "needless" }, "did not notify on call: resolved during quiet hours", false],
  ])("describes the status of the notification %j", (over, words, failing) => {
    expect(formatNoticeStatus(notice(over))).toBe(words);
    expect(isFailing(notice(over))).toBe(failing);
  });
});

describe("alertSubjectPath", () => {
  it("links to the page that lists the affected instances or workers", () => {
    expect(alertSubjectPath({ signal: "overdue", subject: "fulfil" })).toBe(
      "/instances?machine=fulfil&attention=overdue",
    );
    expect(alertSubjectPath({ signal: "no-worker", subject: "shop" })).toBe("/pipes");
  });
});
