import { describe, expect, it } from "vitest";
import { describeDisablingUser } from "./describe-disabling-user.ts";

describe("describeDisablingUser", () => {
  it.each([
    [{ theirs: 0, ofServices: 0 }, "Ends every session, and blocks sign-in"],
    [
      { theirs: 1, ofServices: 0 },
      "Ends every session and 1 API token of theirs, and blocks sign-in",
    ],
    [
      { theirs: 2, ofServices: 1 },
      "Ends every session and 2 API tokens of theirs, and blocks sign-in. Still valid for services until revoked under API tokens: 1 token they created",
    ],
  ])("includes the effect on API tokens: %o", (tokens, words) => {
    expect(describeDisablingUser({ tokens })).toBe(words);
  });
});
