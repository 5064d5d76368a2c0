import { describe, expect, it } from "vitest";
import { ERROR_CAUSES } from "../testing/fixtures/inputs/error-causes.ts";
import { seededRandom, textNoise } from "../testing/fixtures/inputs/error-texts.ts";
import { sized } from "../testing/fixtures/soak.ts";
import { causeOf } from "./cause.ts";

const LETTERS = sized(5_000, 100_000);

/** The share of dead letters whose true cause is the most frequent one in their group. */
function purityOf(groups: ReadonlyMap<string, ReadonlyMap<number, number>>): number {
  const most = [...groups.values()].map((causes) => Math.max(...causes.values()));
  return most.reduce((sum, count) => sum + count, 0) / LETTERS;
}

describe("grouping by cause", () => {
  it("sorts thousands of dead letters with 50 distinct causes into 50 to 60 groups, and places at least 98% in a group dominated by their own cause", () => {
    const random = seededRandom(42);
    const noise = textNoise(random);
    const groups = new Map<string, Map<number, number>>();
    const titles = new Map<string, string>();
    for (let made = 0; made < LETTERS; made += 1) {
      const at = made % ERROR_CAUSES.length;
      const { name, text } = ERROR_CAUSES[at] ?? { name: "", text: () => "" };
      const message = text(noise).slice(0, 1_000);
      const letter = { reason: "max_attempts", consumer: "order", eventType: "order.placed" };
      const { fingerprint, title } = causeOf({ ...letter, error: { name, message } });
      const causes = groups.get(fingerprint) ?? new Map<number, number>();
      groups.set(fingerprint, causes.set(at, (causes.get(at) ?? 0) + 1));
      titles.set(fingerprint, title);
    }
    const told = [...titles.values()].sort().join("\n");
    expect(ERROR_CAUSES).toHaveLength(50);
    expect(groups.size, told).toBeGreaterThanOrEqual(50);
    expect(groups.size, told).toBeLessThanOrEqual(60);
    expect(purityOf(groups)).toBeGreaterThanOrEqual(0.98);
  });
});

describe("a project's custom cause rule", () => {
  const letter = {
    reason: "max_attempts",
    consumer: "mail",
    eventType: "mail.requested",
    error: { name: "SmtpError", message: "550 5.1.1 no such user" },
  };

  it("determines the cause regardless of the error text", () => {
    const rule = () => ({ key: "smtp 550", title: "The mailbox is gone" });
    const other = { ...letter, error: { name: "SmtpError", message: "550 unknown" } };
    expect(causeOf(letter, rule)).toEqual(causeOf(other, rule));
    expect(causeOf(letter, rule).title).toBe("The mailbox is gone");
  });

  it("is ignored in favour of the error text if it returns nothing or throws", () => {
    const threw = () => {
      throw new Error("a rule of mine");
    };
    expect(causeOf(letter, () => undefined)).toEqual(causeOf(letter));
    expect(causeOf(letter, threw)).toEqual(causeOf(letter));
  });
});
