import fc from "fast-check";
import { expect, it } from "vitest";
import { parseAnswer } from "../../../packages/core/src/client/http-answer.ts";
import type { JsonValue } from "../../../packages/core/src/kernel/json.ts";
import { escapePointerName, valueAt } from "../../../packages/core/src/kernel/json-pointer.ts";
import { findMaskedParts, withoutParts } from "../../../packages/core/src/kernel/omit-masked.ts";
import { redact } from "../../../packages/core/src/kernel/redaction/redactor.ts";
import { fitContext } from "../../../packages/core/src/planner/fit-context.ts";

const CARD = "4111 1111 1111 1111";
const maskedPartsOf = (value: unknown) => findMaskedParts(value, redact(value).value);

it.each<[string, unknown, unknown[]]>([
  ["a secret field", { pay: { token: "t-1", cents: 5 } }, [["pay", "token"]]],
  ["a text that is partly masked", { message: `paid with ${CARD}` }, [["message"]]],
  ["an element of a list", { notes: ["a", CARD] }, [["notes", 1]]],
  ["an object with a masked key", { limits: { [CARD]: 5 } }, [["limits"]]],
  ["bytes", { file: new Uint8Array(3) }, [["file"]]],
  ["a secret named like an error", { errorToken: "t-1" }, [["errorToken"]]],
  ["an error's data", { error: { data: { note: CARD } } }, [["error", "data", "note"]]],
  ["no real ***", { stars: "***", password: "***" }, []],
  ["no date or bigint", { at: new Date(0), big: 1n }, []],
  ["no error message", { error: { message: CARD }, lastError: `bad ${CARD}` }, []],
  ["no message of an Error", { thrown: new Error(`bad ${CARD}`) }, []],
])("finds %s", (_what, value, paths) => {
  expect(maskedPartsOf(value)).toEqual(paths);
});

it("lets a client read each part as it was, or throws, whatever the data", () => {
  const key = fc.constantFrom("a", "a/b", "~0", "", "0", "__proto__", "password", CARD);
  const { data } = fc.letrec((tie) => ({
    data: fc.oneof(
      { maxDepth: 4 },
      fc.constantFrom("plain", "***", `with ${CARD}`, 5, null),
      fc.array(tie("data"), { maxLength: 3 }),
      fc.array(fc.tuple(key, tie("data")), { maxLength: 4 }).map(Object.fromEntries),
    ),
  }));
  const judge = (read: () => unknown, original: unknown): void => {
    let got: unknown;
    try {
      got = read();
    } catch (error) {
      expect(error).toMatchObject({ code: "MASKED_FIELD" });
      return;
    }
    if (typeof original !== "object" || original === null) expect(got).toBe(original);
    else for (const [name, part] of Object.entries(original)) judge(() => Object(got)[name], part);
  };
  fc.assert(
    fc.property(data, (output) => {
      const masked = redact({ output });
      const paths = findMaskedParts({ output }, masked.value);
      const omitted = paths.map((path) =>
        path.map((one) => `/${escapePointerName(`${one}`)}`).join(""),
      );
      const text = JSON.stringify({ ...Object(withoutParts(masked.value, paths)), omitted });

      judge(() => parseAnswer(text)?.output, output);
      expect(text).not.toContain("4111");
      if (masked.paths.length === 0) expect(omitted).toEqual([]);
      for (const pointer of omitted) expect(valueAt(JSON.parse(text), pointer) ?? null).toBeNull();
    }),
    { numRuns: 300 },
  );
});

it("names any omitted fields in a valid attribute of an event", () => {
  const attributeOf = (data: JsonValue) => fitContext({}, maskedPartsOf(data)).attributes?.omitted;
  const items = (count: number) => Array.from({ length: count }, () => ({ token: "t-1" }));

  expect(attributeOf({ pay: items(2) })).toBe("pay.0.token,pay.1.token");
  expect(attributeOf({ pay: items(500) })).toBe("pay.*.token");
  expect(attributeOf({ "a.b,\n": { token: "t-1" } })).toBe("a%2eb%2c%0a.token");
  const wide = Object.fromEntries(items(500).map((item, at) => [`step${at}`, item]));
  expect(attributeOf(wide)).toMatch(/^(step\d+\.token,){50,80}\.\.\.$/);
});
