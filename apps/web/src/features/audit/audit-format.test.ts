import { describe, expect, it } from "vitest";
import {
  auditActionLabel,
  describeAuditOutcome,
  describeAuditTarget,
  describeChainVerification,
  describeManualCheck,
} from "./audit-format.ts";

const CHECKED = { checked: 5, isPartial: false, brokenSeq: undefined, checkedAt: new Date(0) };

describe("auditActionLabel", () => {
  it.each([
    ["user.create_first_admin", "create the first admin"],
    ["token revoke", "revoke a token"],
    ["feed move", "move a feed"],
    ["audit.check", "verify the audit log"],
    ["something new", "something new"],
  ])("labels %s as '%s'", (action, words) => {
    expect(auditActionLabel(action)).toBe(words);
  });
});

describe("describeAuditTarget", () => {
  it("links a dead-letter target to its page and names the dead letter's subject", () => {
    const detail = { value: { subject: "order-42" }, masked: 0 };
    expect(describeAuditTarget({ target: "dead letter l/1", detail })).toEqual({
      kind: "dead letter of order-42",
      name: "l/1",
      href: "/dead-letters/l%2F1",
    });
  });

  it("links a replay-job target to its page", () => {
    const detail = { value: null, masked: 0 };
    expect(describeAuditTarget({ target: "replay job j-1", detail })).toEqual({
      kind: "replay job",
      name: "j-1",
      href: "/replay-jobs/j-1",
    });
  });

  it("splits a target such as user:64 into kind and name, and leaves other formats whole", () => {
    expect(
      describeAuditTarget({ target: "user:64", detail: { value: null, masked: 0 } }),
    ).toMatchObject({
      kind: "user",
      name: "64",
    });
    const detail = { value: { name: "ci" }, masked: 0 };
    expect(describeAuditTarget({ target: "user:64", targetEmail: "a@b.test", detail }).name).toBe(
      "a@b.test",
    );
    expect(describeAuditTarget({ target: "token 0199", detail }).name).toBe("token ci");
    expect(describeAuditTarget({ target: "token ci", detail: { value: null, masked: 0 } })).toEqual(
      {
        kind: "",
        name: "token ci",
        href: undefined,
      },
    );
  });
});

describe("describeAuditOutcome", () => {
  it.each([
    ["processed", "processed", "green"],
    ["dead_lettered", "failed again", "red"],
    ["whole", "intact", "green"],
    ["broken", "broken", "red"],
    ["something new", "something new", "plain"],
  ])("labels %s as '%s'", (outcome, words, tone) => {
    expect(describeAuditOutcome(outcome)).toEqual({ words, tone });
  });
});

describe("describeManualCheck", () => {
  it.each([
    [{ ...CHECKED, checked: 4_812 }, "4,812 records, intact"],
    [{ ...CHECKED, checked: 1 }, "1 record, intact"],
    [{ ...CHECKED, checked: 200_000, isPartial: true }, "the newest 200,000 records, intact"],
    [{ ...CHECKED, brokenSeq: "3" }, "5 records, row 3 fails verification"],
  ])("formats the manual audit log verification result %j as text", (check, words) => {
    expect(describeManualCheck(check)).toBe(words);
  });
});

describe("describeChainVerification", () => {
  it.each([
    [CHECKED, true, "All 5 rows verified"],
    [{ ...CHECKED, checked: 1 }, true, "1 row verified"],
    [{ ...CHECKED, checked: 0 }, true, "No rows yet"],
    [
      { ...CHECKED, checked: 20_000, isPartial: true },
      true,
      "The newest 20,000 rows verified; older rows were not checked",
    ],
  ])("reports how many audit rows were verified, given %j", (verification, isSound, words) => {
    expect(describeChainVerification(verification)).toEqual({ isSound, words });
  });

  it("names the first row that fails verification", () => {
    expect(describeChainVerification({ ...CHECKED, brokenSeq: "3" })).toMatchObject({
      isSound: false,
      words: expect.stringContaining("Row 3 fails verification"),
    });
  });
});
