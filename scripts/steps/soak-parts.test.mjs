import { describe, expect, it } from "vitest";
import { getPart, PART_NAMES } from "./soak-parts.mjs";
import { getTenth, SECONDS_BY_NAME, TENTHS, TOOL_BY_NAME, tenthOfHash } from "./soak-tenths.mjs";
import { dependsOnSoak, isSoakOnly, listTestFiles } from "./test-files.mjs";

const FILES = listTestFiles();
const SOAK_ONLY = FILES.filter(isSoakOnly);
const NUMBERS = Array.from({ length: TENTHS }, (_, at) => at + 1);

describe("the parts of the soak", () => {
  it("hold each test file once, unless it would run exactly as in CI", () => {
    const held = PART_NAMES.filter((name) => name !== "families-2").flatMap(
      (name) => getPart(name).files ?? [],
    );
    expect(held.sort()).toEqual(FILES.filter((file) => isSoakOnly(file) || dependsOnSoak(file)));
  });

  it("include a file whose size is set in a contract that it imports", () => {
    const brokers = "packages/core/src/brokers";
    expect(dependsOnSoak(`${brokers}/broker-faults.slow.int.test.ts`)).toBe(true);
    expect(dependsOnSoak("scripts/vitest/test-tier.test.mjs")).toBe(false);
  });

  it("divide the families' seeds between two parts", () => {
    const [first, second] = ["families-1", "families-2"].map(getPart);
    expect(first.files).toEqual(["packages/core/src/acceptance/simulation/families.slow.test.ts"]);
    expect(second.files).toEqual(first.files);
    expect(first.env(1)).toEqual({ SAGASCOPE_TEST_FAMILY_SEEDS: "1-1000" });
    expect(second.env(1)).toEqual({ SAGASCOPE_TEST_FAMILY_SEEDS: "1001-2000" });
  });

  it("are listed when an unknown one is named", () => {
    expect(() => getPart("wroker")).toThrow(/no part 'wroker'; use one of: .*\bworker\b/);
  });
});

describe("the tenths of the soak tier", () => {
  it("hold each of its files once", () => {
    expect(NUMBERS.flatMap((number) => getTenth(number).files).sort()).toEqual(SOAK_ONLY);
  });

  it("are each chosen by a tenth of the commits", () => {
    const hashes = NUMBERS.map((number) => (number - 1).toString(16).padStart(8, "0"));
    expect(hashes.map(tenthOfHash)).toEqual(NUMBERS);
  });

  it("have durations and tools only for files that exist", () => {
    const names = SOAK_ONLY.map((file) => file.split("/").at(-1));
    const listed = Object.keys({ ...SECONDS_BY_NAME, ...TOOL_BY_NAME });
    expect(listed.filter((name) => !names.includes(name))).toEqual([]);
  });
});
