// Runs the unbundled CLI, because its resolution hooks do the checking.
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { execPath } from "node:process";
import { expect, it, onTestFinished } from "vitest";

const CLI = path.join(import.meta.dirname, "../../bin/sagascope.mjs");
const projectOf = (name: string) => `import { defineProject, defineSaga } from "${name}";
  const pay = defineSaga("pay").step("read", { invoke: async () => 1, readOnly: true }).machine();
  export default defineProject({ name: "shop", machines: [pay] });`;
const installed = (name: string, version: string, folder = ".") => ({
  [`${folder}/node_modules/${name}/package.json`]: JSON.stringify({ name, version }),
});

function run(files: Readonly<Record<string, string>>, ...argv: string[]) {
  const cwd = mkdtempSync(path.join(os.tmpdir(), "sagascope-versions-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(cwd, file)), { recursive: true });
    writeFileSync(path.join(cwd, file), text);
  }
  return spawnSync(execPath, [CLI, ...argv], { cwd, env: {}, encoding: "utf8" });
}

it("refuses a project if any of its files imports a newer version", () => {
  const files = {
    "sagascope.config.mjs": 'export { default } from "./sagas/index.mjs";',
    "sagas/index.mjs": projectOf("@sagascope/core"),
    ...installed("@sagascope/core", "0.100.0", "sagas"),
  };
  const { status, stderr } = run(files, "verify", "--json");
  expect(status).toBe(1);
  expect(JSON.parse(stderr).error).toEqual({
    code: "ENGINE_TOO_OLD",
    message: expect.stringContaining("index.mjs' is written for @sagascope/core 0.100.0"),
  });
});

it("warns of an older version, and of a newer one that the project does not import", () => {
  const files = {
    "sagascope.config.mjs": projectOf("@sagascope/core"),
    ...installed("@sagascope/core", "0.5.0"),
    ...installed("sagascope", "99.0.0"),
  };
  const { status, stderr } = run(files, "verify");
  expect(status).toBe(0);
  expect(stderr).toContain("warning: @sagascope/core 0.5.0 is installed");
  expect(stderr).toContain("warning: sagascope 99.0.0 is installed");
});

it("doctor reports the other version, and that the project cannot run", () => {
  const files = {
    "sagascope.config.mjs": projectOf("sagascope"),
    ...installed("sagascope", "99.0.0"),
  };
  const found = expect.stringContaining("sagascope 99.0.0");
  expect(JSON.parse(run(files, "doctor", "--json").stdout).findings).toEqual(
    expect.arrayContaining([
      expect.objectContaining({ what: "installed versions", state: "warning", found }),
      expect.objectContaining({ what: "project", state: "problem", found }),
    ]),
  );
});
