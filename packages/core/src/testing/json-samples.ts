import fc from "fast-check";
import type { JsonValue } from "../kernel/json.ts";
import { parseExact } from "../kernel/json-text.ts";

/** A JSON text, and the value that chart logic must receive for it. */
interface JsonSample {
  readonly text: string;
  readonly value: JsonValue;
}

const SAFE = BigInt(Number.MAX_SAFE_INTEGER);
const space = fc.constantFrom("", " ", "\n\t");
const strings = fc.oneof(
  fc.string({ unit: "binary" }),
  fc.constantFrom(
    "__proto__",
    "data",
    "\\",
    '",:[{',
    "$&",
    " 12345678901234567890",
    "\0",
    "\ud800",
  ),
);
const scalars = fc.oneof(
  fc
    .oneof(fc.bigInt(), fc.bigInt(-2n * SAFE, 2n * SAFE))
    .map((n) => ({ text: `${n}`, value: n > SAFE || n < -SAFE ? `${n}` : Number(n) })),
  fc
    .double({ noNaN: true, noDefaultInfinity: true })
    .map((n) => ({ text: n.toExponential(), value: n + 0 })),
  fc
    .constantFrom("1.0", "1.50", "1E3", "0.12345678901234567890123")
    .map((text) => ({ text, value: Number(text) })),
  fc
    .oneof(strings, fc.boolean(), fc.constant(null))
    .map((value) => ({ text: JSON.stringify(value), value })),
);

/** JSON objects with long numbers, unusual spellings, whitespace and awkward keys. */
export const jsonSamples: fc.Arbitrary<JsonSample> = fc.letrec<
  Record<"any" | "array" | "object", JsonSample>
>((tie) => ({
  any: fc.oneof({ maxDepth: 3 }, scalars, tie("array"), tie("object")),
  array: fc.tuple(fc.array(tie("any"), { maxLength: 4 }), space).map(([items, gap]) => ({
    text: `[${items.map(({ text }) => text).join(`,${gap}`)}${gap}]`,
    value: items.map(({ value }) => value),
  })),
  object: fc
    .tuple(fc.array(fc.tuple(strings, tie("any")), { maxLength: 4 }), space)
    .map(([members, gap]) => ({
      text: `{${members.map(([name, { text }]) => `${JSON.stringify(name)}${gap}:${gap}${text}`).join(",")}}`,
      value: Object.fromEntries(members.map(([name, { value }]) => [name, value])),
    })),
})).object;

/** Any JSON value as code receives it: integers beyond 2^53 are strings. {@link jsonSamples} covers that conversion. */
export function receivedJson(maxDepth: number): fc.Arbitrary<JsonValue> {
  return fc.jsonValue({ maxDepth }).map((value) => parseExact(JSON.stringify(value)));
}

/** A structured `pay` event around the JSON text of its data. */
export function eventWithData(data: string, attributes: object = {}): string {
  const head = JSON.stringify({
    specversion: "1.0",
    id: "e",
    source: "/t",
    type: "pay",
    subject: "s",
    ...attributes,
  });
  return `${head.slice(0, -1)},"data":${data}}`;
}
