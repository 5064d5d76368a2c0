/**
 * Compares the time of `import "sagascope"` with that of importing DBOS, each in a new process; see bench/README.md.
 * `node bench/import.mjs [--rounds 15] [--installed FOLDER]`, after `npm ci` in bench/peers. Without `--installed`, it
 * compiles the library as `npm pack` does.
 */
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { parseArgs } from "node:util";
import { compile } from "../scripts/package/compile.mjs";
import { readManifest } from "../scripts/package/manifest.mjs";
import { fromRoot } from "../scripts/steps/paths.mjs";

const { values } = parseArgs({
  options: {
    rounds: { type: "string", default: "15" },
    installed: { type: "string" },
    peers: { type: "string", default: fromRoot("bench/peers") },
  },
});

/** Code that uses the library once. This is measured too, because lazy imports move their cost to the first use. */
const FIRST_USE = `
  const saga = loaded.sagaBuilder("order").step("pay", { invoke: async () => 1 }).machine();
  loaded.defineProject({ name: "shop", machines: [saga] });
  loaded.createClient({ databaseUrl: "postgresql://localhost/unused" });`;

function install(folder) {
  const { exports, dependencies } = readManifest(".");
  const installed = path.join(folder, "node_modules/sagascope");
  compile(path.join(installed, "dist"), [exports["."]]);
  cpSync(fromRoot("package.json"), path.join(installed, "package.json"));
  for (const name of Object.keys(dependencies)) {
    const link = path.join(folder, "node_modules", name);
    mkdirSync(path.dirname(link), { recursive: true });
    symlinkSync(fromRoot("node_modules", name), link, "junction");
  }
}

function timeOf({ name, cwd, use = "" }) {
  const program = `
    const [startedAt, before] = [performance.now(), process.cpuUsage()];
    const loaded = await import("${name}");${use}
    const { user, system } = process.cpuUsage(before);
    console.log(JSON.stringify({ ms: performance.now() - startedAt, cpuMs: (user + system) / 1000 }));`;
  return JSON.parse(
    execFileSync(process.execPath, ["--input-type=module", "-e", program], { cwd }),
  );
}

function spreadOf(numbers, digits) {
  const sorted = numbers.toSorted((a, b) => a - b).map((number) => number.toFixed(digits));
  return `${sorted[sorted.length >> 1]} (${sorted[0]} to ${sorted.at(-1)})`;
}

const folder = values.installed ?? mkdtempSync(path.join(os.tmpdir(), "sagascope-import-"));
try {
  if (values.installed === undefined) install(folder);
  const contenders = [
    { label: "DBOS", name: "@dbos-inc/dbos-sdk", cwd: values.peers },
    { label: "sagascope", name: "sagascope", cwd: folder },
    { label: "sagascope, a project and a client", name: "sagascope", cwd: folder, use: FIRST_USE },
  ];
  contenders.forEach(timeOf); // warm-up; fills the file cache
  const rounds = Array.from({ length: Number(values.rounds) }, (_, round) =>
    round % 2 === 0 ? contenders.map(timeOf) : contenders.toReversed().map(timeOf).reverse(),
  );
  for (const [at, { label }] of contenders.entries()) {
    const figures = (key) => rounds.map((round) => round[at][key]);
    const ratios = (key) => rounds.map((round) => round[at][key] / round[0][key]);
    console.log(
      `${label}: ${spreadOf(figures("ms"), 0)} ms, ratio ${spreadOf(ratios("ms"), 2)}, of CPU time ${spreadOf(ratios("cpuMs"), 2)}`,
    );
  }
} finally {
  if (values.installed === undefined) rmSync(folder, { recursive: true });
}
