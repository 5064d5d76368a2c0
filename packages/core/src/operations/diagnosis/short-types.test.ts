import fc from "fast-check";
import { expect, it } from "vitest";
import { packageIn, withoutPackage } from "./short-types.ts";

function shown(types: readonly string[]): string[] {
  const events = types.map((event) => ({ event }));
  return withoutPackage(events, packageIn(events)).map(({ event }) => event);
}

it.each([
  ["com.shop.Placed com.shop.Paid", "Placed Paid"],
  ["com.shop.order.Created com.shop.orders.Created", "order.Created orders.Created"],
  ["urn:message:Shop.Contracts:Placed App\\Message\\Paid", undefined],
  ["urn:message:Shop.Contracts:Placed", "Placed"],
  ["App\\Message\\Placed App\\Message\\Paid", "Placed Paid"],
  ["com.shop.Placed Placed", undefined],
  ["shop.order.placed shop.order.paid", undefined],
  ["shop.orders.NEW shop.orders.PAID", undefined],
])("shows %s as %s", (types, expected) => {
  expect(shown(types.split(" ")).join(" ")).toBe(expected ?? types);
});

it("never makes two types look alike, or one empty", () => {
  const type = fc
    .array(fc.constantFrom("a.", "b:", "Paid.", "Paid", "Placed"), { minLength: 1, maxLength: 4 })
    .map((parts) => `com.${parts.join("")}`);
  fc.assert(
    fc.property(fc.uniqueArray(type, { maxLength: 4 }), (types) => {
      expect(new Set(shown(types).filter(Boolean)).size).toBe(types.length);
    }),
  );
});
