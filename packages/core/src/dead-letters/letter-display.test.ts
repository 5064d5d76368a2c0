import { describe, expect, it } from "vitest";
import { createRedactor } from "../kernel/redaction/redactor.ts";
import { maskLetter } from "./letter-display.ts";

const LETTER = {
  id: "l-1",
  envelope: { data: { password: "***", lot: "L-1" } },
  redactedPaths: ["/data/password"],
  snapshot: { value: "open", context: { lot: "L-1" } },
  errors: [
    {
      name: "Error",
      message: "ask mara@shop.example",
      at: "then",
      attempt: 1,
      stack: "at x@y.example",
    },
  ],
};

describe("maskLetter", () => {
  it("applies redaction rules that were added after the dead letter was stored, and lists each masked path once", () => {
    const masked = maskLetter(LETTER, createRedactor({ extraKeys: ["lot"], emails: true }));
    expect(masked).toEqual({
      ...LETTER,
      envelope: { data: { password: "***", lot: "***" } },
      redactedPaths: ["/data/password", "/data/lot"],
      snapshot: { value: "open", context: { lot: "***" } },
      errors: [{ ...LETTER.errors[0], message: "ask ***", stack: "at ***" }],
    });
    expect(LETTER.snapshot.context.lot).toBe("L-1");
  });

  it("replaces a value that is too deep to redact with a marker", () => {
    let deep: unknown = "secret";
    for (let n = 0; n < 10_000; n += 1) deep = [deep];
    const masked = maskLetter({ ...LETTER, envelope: deep as never }, createRedactor());
    expect(JSON.stringify(masked)).not.toContain("secret");
    expect(masked.envelope).toEqual({ _unrecorded: "UnredactableError" });
  });
});
