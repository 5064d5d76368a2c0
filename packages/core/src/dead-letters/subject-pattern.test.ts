import fc from "fast-check";
import { expect, it } from "vitest";
import { subjectPattern } from "./subject-pattern.ts";

const matches = (text: string, subject: string): boolean =>
  new RegExp(subjectPattern(text), "i").test(subject);

it.each([
  ["Order 358", "order-358", true],
  ['"order #35"', "acme:ORDER_358", true],
  ["#358", "order-358", true],
  ["order-358", "order_358", false],
  ["order 4 2", "order-42", false],
  ["order-4-2", "order-42", false],
  ["order-42", "order-4-2", false],
  ["order-4-", "order-42", false],
  [".*", "order-42", false],
])(
  "subjectPattern decides whether the search text %s matches the subject %s: %s",
  (text, subject, expected) => {
    expect(matches(text, subject)).toBe(expected);
  },
);

it("a subject filter matches every subject that contains its text literally", () => {
  fc.assert(fc.property(fc.string(), (text) => matches(text, `a${text}b`)));
});
