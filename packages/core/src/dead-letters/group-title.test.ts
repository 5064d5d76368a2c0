import { expect, it } from "vitest";
import { distinctTitle, sharedTitle } from "./group-title.ts";

it.each([
  [["Error: no stock for order-42"], "Error: no stock for order-42"],
  [
    ["503 for order-42, sku 7", "503 for order-57, sku 7", "503 for order-42, sku 9"],
    "503 for order-…, sku …",
  ],
  [["id 0a1b-22c3-9f is gone", "id 77aa-01c4-e0 is gone"], "id … is gone"],
  [['no template "welcome back"', 'no template "bye"'], 'no template "…"'],
] as const)("sharedTitle merges the titles %j into %s", (titles, expected) => {
  expect(sharedTitle(titles)).toBe(expected);
});

it("distinctTitle appends only the fields that distinguish causes with the same title", () => {
  const causes = [
    { title: "down", consumer: "payment", eventType: "capture" },
    { title: "down", consumer: "payment", eventType: "refund" },
    { title: "bad", consumer: "order", eventType: "placed" },
    { title: "bad", consumer: "mail", eventType: "placed" },
    { title: "alone", consumer: "mail", eventType: "placed" },
  ];
  expect(causes.map((cause) => distinctTitle(cause, causes))).toEqual([
    "down (capture)",
    "down (refund)",
    "bad (order)",
    "bad (mail)",
    "alone",
  ]);
});
