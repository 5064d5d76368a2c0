import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { loadProject } from "./load-project.ts";

it.each([
  ["{ machines: [] }", "has no name"],
  ['{ name: "shop" }', "must export defineProject"],
])("refuses the default export %s, and says that it %s", async (exported, problem) => {
  const folder = mkdtempSync(path.join(os.tmpdir(), "sagascope-load-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = path.join(folder, "sagascope.config.mjs");
  writeFileSync(file, `export default ${exported};`);
  await expect(loadProject(file)).rejects.toThrow(problem);
});
