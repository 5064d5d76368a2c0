import { describe, expect, it } from "vitest";
import { fromRoot } from "./paths.mjs";
import { listSlowestFiles } from "./slowest-files.mjs";

const vitestFile = (name, ms) => ({ name: fromRoot(name), startTime: 500, endTime: 500 + ms });
const specs = (...durations) =>
  durations.map((duration) => ({ tests: [{ results: [{ duration }] }] }));

describe("listSlowestFiles", () => {
  it("ranks the files of Vitest and Playwright together, and adds up a spec's nested tests", () => {
    const nested = { file: "b.spec.ts", specs: specs(1_000), suites: [{ specs: specs(500, 750) }] };
    expect(
      listSlowestFiles({
        "unit-quick": { testResults: [vitestFile("a.ts", 100), vitestFile("c.ts", 12_000)] },
        "e2e-quick": { suites: [nested] },
      }),
    ).toEqual([
      "   12.0 s  c.ts (unit-quick)",
      "    2.3 s  e2e/specs/b.spec.ts (e2e-quick)",
      "    0.1 s  a.ts (unit-quick)",
    ]);
  });

  it("keeps only the 20 slowest", () => {
    const testResults = Array.from({ length: 30 }, (_file, at) => vitestFile(`${at}.ts`, at));
    const lines = listSlowestFiles({ unit: { testResults } });
    expect(lines).toHaveLength(20);
    expect(lines.at(-1)).toContain(" 10.ts");
  });
});
