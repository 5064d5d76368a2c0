import { describe, expect, it } from "vitest";
import { planMigrations } from "./plan-migrations.ts";

const file = (name: string) => ({ name, sql: "SELECT 1", checksum: `sum of ${name}` });
const applied = (name: string) => ({
  name,
  checksum: `sum of ${name}`,
  finishedAt: new Date("2026-11-29T00:00:00Z"),
});

describe("planMigrations", () => {
  it("returns every migration file for a new database", () => {
    expect(planMigrations([file("1"), file("2")], [])).toEqual([file("1"), file("2")]);
  });

  it("returns the files that have not been applied yet", () => {
    expect(planMigrations([file("1"), file("2")], [applied("1")])).toEqual([file("2")]);
  });

  it("accepts further migrations of a newer release", () => {
    expect(planMigrations([file("1")], [applied("1"), applied("9")])).toEqual([]);
  });

  it.each([
    ["one that never finished", { ...applied("1"), finishedAt: undefined }, /'1' failed earlier/],
    ["one that was changed since", { ...applied("1"), checksum: "other" }, /'1' was changed/],
    ["a newer one, but not all of ours", applied("9"), /'9' is unknown here, .* lacks '1'/],
    ["a newer one that never finished", { ...applied("9"), finishedAt: undefined }, /'9' failed/],
  ])("refuses a database whose applied migrations include %s", (_case, row, message) => {
    expect(() => planMigrations([file("1")], [row])).toThrow(message);
  });
});
