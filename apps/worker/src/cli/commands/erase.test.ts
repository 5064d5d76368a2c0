import { expect, it } from "vitest";
import { namesakeWarnings } from "./erase.ts";

const warningsFor = (subject: string, count: number) =>
  namesakeWarnings({ subjects: [subject], instances: Array(count).fill({ subject }) });

it("warns that instances may be unrelated only if several have the same number", () => {
  expect(warningsFor("42", 2)).toEqual([
    expect.stringMatching(/may be unrelated.*: sagascope diagnose 42$/),
  ]);
  expect([warningsFor("42", 1), warningsFor("order-42", 2)]).toEqual([[], []]);
});
