import { expect, it } from "vitest";
import { maskEveryPattern, maskSecretText } from "./secret-text.ts";

const RULES = { emails: true, isSecretKey: () => true, pairs: "message" } as const;
const WORDS = [
  ...["", " ", "-", "a", "7", "-p", "-a", "--", "mysql", "redis-cli", "curl", "key", "sk", "xoxb"],
  ...["Bearer", "BASIC", "abcDefghi", "AKIA", "ABCDEFGHIJKLMNOP", "dapi", "4222222222222", "NO93"],
];

it("the fast path skips no text that a pattern masks", () => {
  const joined = (heads: readonly string[]) =>
    heads.flatMap((head) => WORDS.flatMap((word) => [head + word, `${head} ${word}`]));
  const texts = joined(joined(WORDS));
  const masked = texts.filter((text) => maskEveryPattern(text, RULES) !== text);
  expect(masked).toEqual(expect.arrayContaining(["mysql -pa", "BASIC abcDefghi", "--a 7"]));
  expect(masked.filter((text) => maskSecretText(text, RULES) === text)).toEqual([]);
});
