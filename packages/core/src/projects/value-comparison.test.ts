import { expect, it } from "vitest";
import { equalsValue } from "./value-comparison.ts";

it.each([
  ["Anna Berg", " ANNA berg ", "customer"],
  ["Åsa Ünal", "a\u030asa u\u0308nal", "customer"],
  ["Νίκος Παππάς", "ΝΊΚΟΣ ΠΑΠΠΆΣ", "customer"],
  ["berg", "Berg", "buyer.lastName"],
  ["Ann.A@x.org", "ann.a@X.org", "contact"],
  ["a+b (1.5)", "a+b (1.5)", "sku"],
])("%j equals %j in the field %s", (value, other, field) => {
  expect(equalsValue(value, field)(other)).toBe(true);
  expect(equalsValue(other, field)(value)).toBe(true);
});

it.each([
  ["Anna Berg", "Ann Aberg", "customer"],
  ["Anna Berg", "Anna Bérg", "customer"],
  ["Anna Berg", "Anna Berg Olsen", "customer"],
  ["C-1-23", "C-12-3", "customer"],
  ["cus_Ab12", "cus_aB12", "name"],
  ["xKqP", "XkQp", "customer"],
  ["berg", "Berg", "userName"],
  ["ann.a@x.org", "anna@x.org", "contact"],
  ["1.5", "105", "amount"],
])("%j differs from %j in the field %s", (value, other, field) => {
  expect(equalsValue(value, field)(other)).toBe(false);
  expect(equalsValue(other, field)(value)).toBe(false);
});
