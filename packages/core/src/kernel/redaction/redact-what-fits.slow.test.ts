import { describe, expect, it } from "vitest";
import { WITHHELD } from "./mask.ts";
import { redactWhatFits } from "./redact-what-fits.ts";
import { createRedactor } from "./redactor.ts";

const SECRET = "plum-orchard-4471";
const redactor = createRedactor();
const numbers = (length: number) => Array.from({ length }, () => 1);
const deep = Array.from({ length: 300 }).reduce<unknown>((inner) => [inner], 1);

describe("a value that is too large or too deep to mask", () => {
  it.each([
    ["a long list", numbers(1_000_001)],
    ["a long JSON text", JSON.stringify(numbers(1_000_001))],
    ["a deep list", deep],
  ])("loses only %s", (_kind, rows) => {
    const context = { input: { pin: "1234" }, results: { load: { rows, count: 7 }, pay: "p-1" } };
    expect(redactWhatFits(redactor, context)).toEqual({
      value: { input: { pin: "***" }, results: { load: { rows: WITHHELD, count: 7 }, pay: "p-1" } },
      paths: [""],
    });
  });

  it("still masks an error that quotes a secret from the withheld part", () => {
    const load = [{ accessToken: SECRET }, deep];
    expect(redactWhatFits(redactor, { load, error: `refused ${SECRET}` }).value).toEqual({
      load: WITHHELD,
      error: "refused ***",
    });
  });
});

describe("an error that quotes a secret", () => {
  it("is masked however many values the context has", () => {
    const account = { nested: { accessToken: SECRET } };
    for (const context of [
      { rows: numbers(300_000), account },
      { account, rows: numbers(300_000) },
    ])
      expect(redactor.redactErrorText(`refused ${SECRET}`, context)).toBe("refused ***");
  });

  it("is masked if the secret's object is also stored under an ordinary key", () => {
    const shared = { text: SECRET };
    for (const context of [
      { note: shared, credentials: shared },
      { credentials: shared, note: shared },
    ])
      expect(redactor.redactErrorText(`refused ${SECRET}`, context)).toBe("refused ***");
  });

  it("is withheld, with the reason, if the context has too many objects to search", () => {
    const context = { rows: Array.from({ length: 2_000_001 }, () => ({})), accessToken: SECRET };
    expect(redactor.redactErrorText(`refused ${SECRET}`, context)).toBe(
      "[not shown: the data is too large to search for secrets that this text may quote]",
    );
  });
});
