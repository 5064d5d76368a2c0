import { describe, expect, it } from "vitest";
import { readGolden } from "../../testing/fixtures/golden.ts";
import type { JsonValue } from "../json.ts";
import { MASK } from "./mask.ts";
import { SECRET_SUBSTRINGS, substringRedactor } from "./substring-redactor.ts";

interface RedactionGolden {
  readonly marker: string;
  readonly default_keys: readonly string[];
  readonly cases: readonly {
    name: string;
    keys: string[] | null;
    in: JsonValue;
    out: JsonValue;
  }[];
}

interface ScrubCase {
  readonly message: string;
  readonly context: JsonValue;
  readonly out: string;
}

describe("substringRedactor", () => {
  const golden = readGolden<RedactionGolden>("redaction");

  it("uses the same secret key names and mask string as the xstate-statemachine library [RED-02]", () => {
    expect(SECRET_SUBSTRINGS).toEqual(golden.default_keys);
    expect(MASK).toBe(golden.marker);
  });

  it.each(golden.cases)(
    "redacts as xstate-statemachine does: $name [RED-01, RED-04, RED-05]",
    (row) => {
      const before = structuredClone(row.in);

      expect(substringRedactor(row.keys ?? undefined).redact(row.in).value).toEqual(row.out);
      expect(row.in).toEqual(before);
    },
  );
});

describe("substringRedactor on error messages", () => {
  /**
   * Cases in which our output differs from the golden file. xstate-statemachine looks only at the top level of the
   * context, so it leaves this nested secret in the message.
   */
  const STRICTER: Readonly<Record<string, string>> = { "nested s3cr3t": `nested ${MASK}` };

  it.each(readGolden<ScrubCase[]>("error_message_scrub"))(
    "masks the same secrets as xstate-statemachine, plus nested ones: $message [RED-03]",
    ({ message, context, out }) => {
      expect(substringRedactor().redactErrorText(message, context)).toBe(STRICTER[message] ?? out);
    },
  );
});
