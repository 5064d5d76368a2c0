// Runs the entry files in a package that has a stand-in for each engine.
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { buildSync } from "esbuild";
import { expect, it, onTestFinished } from "vitest";
import { writeEntries } from "./core-entries.mjs";

const TARGETS = {
  "./client": "./dist/packages/sagascope/src/client.cjs",
  "./core/testing": "./dist/packages/core/src/testing/index.mjs",
};
const PROGRAM = `
  import { createClient } from "@sagascope/core/client";
  import { brokerContract } from "@sagascope/core/core/testing";
  console.log(createClient, brokerContract);`;

/** Install `@sagascope/core` 1.0.0, beside `sagascope` if its version is given. */
function install(fullVersion) {
  const folder = mkdtempSync(path.join(os.tmpdir(), "sagascope-entries-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const write = (name, file, text) => {
    const at = path.join(folder, "node_modules", name, file);
    mkdirSync(path.dirname(at), { recursive: true });
    writeFileSync(at, text);
  };
  const writeEngine = (name) => {
    write(name, TARGETS["./client"], `exports.createClient = "${name}";`);
    write(name, TARGETS["./core/testing"], `export const brokerContract = "${name}";`);
  };
  writeEngine("@sagascope/core");
  const exports = writeEntries(path.join(folder, "node_modules/@sagascope/core"), "1.0.0", TARGETS);
  write("@sagascope/core", "package.json", JSON.stringify({ exports }));
  if (fullVersion !== undefined) {
    writeEngine("sagascope");
    const manifest = {
      name: "sagascope",
      version: fullVersion,
      exports: {
        "./client": TARGETS["./client"],
        "./core/testing": TARGETS["./core/testing"],
        "./package.json": "./package.json",
      },
    };
    write("sagascope", "package.json", JSON.stringify(manifest));
  }
  return folder;
}

const run = (cwd, program) =>
  spawnSync(process.execPath, ["--input-type=module", "-e", program], { cwd, encoding: "utf8" });

it("@sagascope/core uses its own engine when it is installed alone", () => {
  expect(run(install(), PROGRAM)).toMatchObject({
    stdout: "@sagascope/core @sagascope/core\n",
    stderr: "",
  });
});

it("@sagascope/core uses the engine of the same version of sagascope", () => {
  expect(run(install("1.0.0"), PROGRAM)).toMatchObject({
    stdout: "sagascope sagascope\n",
    stderr: "",
  });
});

it("@sagascope/core keeps its own engine beside another version of sagascope, and warns once", () => {
  const { stdout, stderr } = run(install("1.1.0"), PROGRAM);
  expect(stdout).toBe("@sagascope/core @sagascope/core\n");
  expect(stderr.match(/core 1\.0\.0 is installed beside sagascope 1\.1\.0/g)).toHaveLength(1);
});

it("a bundle of @sagascope/core neither contains nor loads sagascope, and needs none of Node's modules", () => {
  const folder = install("1.0.0");
  const { outputFiles, warnings } = buildSync({
    stdin: { contents: PROGRAM, resolveDir: folder },
    bundle: true,
    platform: "neutral",
    write: false,
  });
  expect(warnings).toEqual([]);
  expect(outputFiles[0].text).not.toContain("node_modules/sagascope");
  expect(run(folder, outputFiles[0].text).stdout).toBe("@sagascope/core @sagascope/core\n");
});
