import { describe, expect, it } from "vitest";
import { judgeAudit } from "./judge-audit.mjs";

const URL = "https://github.com/advisories/GHSA-1";
const report = (severity) => ({
  metadata: { vulnerabilities: { total: 1 } },
  vulnerabilities: {
    left: { name: "left", severity, via: [{ title: "Bad", url: URL, severity }] },
    right: { name: "right", severity, via: ["left"] }, // vulnerable only through `left`
  },
});

describe("judgeAudit", () => {
  it("lists each high or critical npm audit finding once", () => {
    const { unargued } = judgeAudit(report("high"), [], "2026-01-01");
    expect(unargued).toEqual([{ package: "left", title: "Bad", url: URL, severity: "high" }]);
    expect(judgeAudit(report("critical"), [], "2026-01-01").unargued).toHaveLength(1);
    expect(judgeAudit(report("moderate"), [], "2026-01-01").unargued).toEqual([]);
  });

  it("ignores a finding only while it has an unexpired exception with a reason", () => {
    const exception = { url: URL, why: "never called", until: "2026-06-30" };
    expect(judgeAudit(report("high"), [exception], "2026-06-30").unargued).toEqual([]);
    expect(judgeAudit(report("high"), [exception], "2026-07-01").unargued).toHaveLength(1);
    expect(
      judgeAudit(report("high"), [{ ...exception, why: "" }], "2026-01-01").unargued,
    ).toHaveLength(1);
  });

  it("lists exceptions that no longer match any finding", () => {
    const exception = { url: "https://gone", why: "x", until: "2027-01-01" };
    expect(judgeAudit(report("high"), [exception], "2026-01-01").stale).toEqual([exception]);
  });

  it("does not mistake a registry failure for a clean report", () => {
    expect(judgeAudit({ message: "405 Method Not Allowed" }, [], "2026-01-01")).toEqual({
      kind: "unanswered",
    });
    expect(judgeAudit(undefined, [], "2026-01-01")).toEqual({ kind: "unanswered" });
  });
});
