import { expect, it } from "vitest";
import { matchesAddress } from "./address-pattern.ts";

function sequencesOf(words: readonly string[], length: number): string[] {
  if (length === 1) return [...words];
  const longer = sequencesOf(words, length - 1).flatMap((rest) =>
    words.map((one) => `${one}.${rest}`),
  );
  return [...words, ...longer];
}

it("matches every short RabbitMQ binding key as its definition does", () => {
  const parts: Record<string, string> = { "#": "(\\.\\w)*", "*": "\\.\\w" };
  for (const pattern of sequencesOf(["a", "b", "*", "#"], 3)) {
    const source = pattern.split(".").map((word) => parts[word] ?? `\\.${word}`);
    const definition = new RegExp(`^${source.join("")}$`);
    for (const key of sequencesOf(["a", "b"], 4))
      expect(matchesAddress("amqp", pattern, key), `${pattern} ${key}`).toBe(
        definition.test(`.${key}`),
      );
  }
});

it.each([
  ["nats", "a.>", "a.b.c", true],
  ["nats", "a.>", "a", false],
  ["nats", "a.#", "a.b", false],
  ["kafka", "a.*", "a.b", false],
])("on %s, %s matching %s is %s", (protocol, pattern, address, isMatch) => {
  expect(matchesAddress(protocol, pattern, address)).toBe(isMatch);
});
