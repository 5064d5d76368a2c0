import { expect, it } from "vitest";
import { z } from "zod";
import { describeRefusal } from "./describe-refusal.ts";

it("describeRefusal names each invalid field with its problem", () => {
  const schema = z.object({
    name: z.string("is missing"),
    scopes: z.array(z.string()).min(1, "choose one"),
  });
  const { error } = schema.safeParse({ scopes: [] });
  expect(describeRefusal(error?.message ?? "")).toBe("name: is missing; scopes: choose one");
});

it.each(["not allowed", "[1]", "[]", "42", "null", "[draft] is taken"])(
  "describeRefusal returns the message %s unchanged, since it is not a list of validation issues",
  (message) => {
    expect(describeRefusal(message)).toBe(message);
  },
);
