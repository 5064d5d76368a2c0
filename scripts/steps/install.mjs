import { spawn } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { findMissingPackages } from "./missing-packages.mjs";
import { fromRoot, ROOT } from "./paths.mjs";

const LOCK = fromRoot("package-lock.json");
const INSTALLED = fromRoot("node_modules/.package-lock.json"); // written by npm when an install is complete

/** Install the packages in package-lock.json, unless they are already installed. Exits the process on failure. */
export async function ensureInstalled() {
  if (existsSync(INSTALLED)) {
    const missing = findMissingPackages(readPackages(LOCK), readPackages(INSTALLED));
    if (missing.length === 0) return;
  }
  console.error("sagascope: installing packages (about a minute, once)");
  // Under `npm pack`, override the inherited --dry-run flag, and send npm's output to stderr because stdout is reserved
  // for the tarball's name.
  const flags = ["--include=dev", "--no-dry-run", "--no-audit", "--no-fund", "--loglevel=error"];
  const code = await npm(["ci", ...flags], ["ignore", 2, 2]);
  if (code === 0) return;
  console.error(`sagascope: packages could not be installed: npm ci ended with exit code ${code}`);
  process.exit(1);
}

function readPackages(file) {
  return JSON.parse(readFileSync(file, "utf8")).packages;
}

/**
 * The arguments with which `spawn` or `execFile` runs npm: the one that started this script (`npm_execpath`), or else
 * the one on the PATH. On Windows that is a batch file, which needs a shell.
 *
 * @type {(args: string[], options: object) => [string, string[], object]}
 */
export function npmCommand(args, options) {
  const self = process.env.npm_execpath;
  if (self?.endsWith(".js")) return [process.execPath, [self, ...args], options];
  return ["npm", args, { ...options, shell: process.platform === "win32" }];
}

/** Run npm in the repository. Resolves to its exit code. */
export function npm(args, stdio = "inherit") {
  return new Promise((resolve) => {
    const child = spawn(...npmCommand(args, { cwd: ROOT, stdio }));
    for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => child.kill(signal));
    child.once("error", () => resolve(127));
    child.once("exit", (code) => resolve(code ?? 1));
  });
}
