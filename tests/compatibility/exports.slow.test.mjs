// Every public export is permanent, so these tests keep names from becoming public by accident.
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { compile } from "../../scripts/package/compile.mjs";
import { fromRoot } from "../../scripts/steps/paths.mjs";
import { listPublicExports } from "./exports.mjs";

const EXPORTS = listPublicExports();
const RELEASED = new Set(
  readFileSync(new URL("surface.txt", import.meta.url), "utf8").split(/\r?\n/),
);
const ADDED = EXPORTS.filter(
  ({ entryPoint, name }) => !RELEASED.has(`export ${entryPoint} ${name}`),
);

/** Exports of these entry points count as documented, because the API reference lists them all. */
const MAIN_ENTRY_POINTS = [
  "sagascope",
  "sagascope/client",
  "sagascope/client/postgres",
  "sagascope/brokers",
  "sagascope/outbox",
  "sagascope/worker",
];
const IMPORT = /\{([^{}]*)\} (?:from |= await import\(\s*)"(@sagascope\/core[^"]*)"/g;

function readFiles(folder, pattern) {
  return readdirSync(fromRoot(folder), { recursive: true })
    .filter((file) => pattern.test(file))
    .map((file) => [path.join(folder, file), readFileSync(fromRoot(folder, file), "utf8")]);
}

it("every new public export is documented (undocumented ones belong in @sagascope/core/internal)", () => {
  // Ignore the API reference: it is generated from the exports, so being listed there proves nothing.
  const pages = readFiles("docs", /\.md$/).filter(
    ([file]) => !file.startsWith(path.join("docs", "reference", "api")),
  );
  const code = pages.flatMap(([, text]) => text.match(/```.*?```|`[^`]+`/gs));
  const documented = new Set([
    ...code.join(" ").match(/(?<![\w.])\w+/g),
    ...EXPORTS.filter(({ entryPoint }) => MAIN_ENTRY_POINTS.includes(entryPoint)).map(
      ({ name }) => name,
    ),
  ]);
  expect(ADDED.filter(({ name, isInternal }) => isInternal || !documented.has(name))).toEqual([]);
});

it("@sagascope/core exports every name of sagascope and sagascope/brokers, so that an application can use either package", () => {
  const namesOf = (...entryPoints) =>
    EXPORTS.filter(({ entryPoint }) => entryPoints.includes(entryPoint)).map(({ name }) => name);
  const inCore = new Set(namesOf("@sagascope/core"));
  expect(namesOf("sagascope", "sagascope/brokers").filter((name) => !inCore.has(name))).toEqual([]);
});

it("the console and the CLI import exports tagged @internal or @deprecated only from @sagascope/core/internal", () => {
  const internals = EXPORTS.filter(({ isInternal }) => isInternal).map(
    ({ entryPoint, name }) => `${entryPoint} ${name}`,
  );
  expect(internals).toEqual(
    expect.arrayContaining(["@sagascope/core csvText", "@sagascope/core/json-text parseExact"]),
  );
  const imports = ["apps/web/src", "apps/worker/src", "prisma/src"]
    .flatMap((folder) => readFiles(folder, /(?<!\.test)\.tsx?$/))
    .flatMap(([file, text]) =>
      [...text.matchAll(IMPORT)].flatMap(([, names, entryPoint]) =>
        names.match(/\w+/g).map((name) => ({ file, imported: `${entryPoint} ${name}` })),
      ),
    );
  expect(imports.length).toBeGreaterThan(0);
  expect(imports.filter(({ imported }) => internals.includes(imported))).toEqual([]);
});

it("the built type declarations still include released exports that are tagged @internal or @deprecated, and keep the tags", () => {
  const dist = mkdtempSync(path.join(os.tmpdir(), "sagascope-declarations-"));
  onTestFinished(() => rmSync(dist, { recursive: true }));
  const marks = {
    "kernel/odd-keys": /@internal\s+\*\/\s+export declare const oddKeys/,
    "choreography/deprecated": /@deprecated Internal. \*\/\s+choreographyOf/,
  };
  compile(
    dist,
    Object.keys(marks).map((file) => `./dist/packages/core/src/${file}.cjs`),
  );
  for (const [file, mark] of Object.entries(marks)) {
    expect(readFileSync(path.join(dist, `packages/core/src/${file}.d.cts`), "utf8")).toMatch(mark);
  }
});
