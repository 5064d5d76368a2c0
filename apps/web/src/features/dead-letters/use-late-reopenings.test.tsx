import { renderHook } from "@testing-library/react";
import { expect, it } from "vitest";
import { useLateReopenings } from "./use-late-reopenings.ts";

const letter = (name: string, resolvedAt: Date | null = null) => ({
  resolvedAt,
  errors: [{ name }],
});

it("counts a late answer that reopens a dead letter, but not one to an open dead letter, or a failed replay", () => {
  const { result, rerender } = renderHook(useLateReopenings, {
    initialProps: letter("UnknownOutcome"),
  });
  const resolved = letter("LateSuccess", new Date(0));
  const counts = [
    letter("LateSuccess"),
    resolved,
    letter("Error"),
    resolved,
    letter("LateSuccess"),
  ].map((next) => {
    rerender(next);
    return result.current;
  });
  expect(counts).toEqual([0, 0, 0, 0, 1]);
});
