import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { env, execPath } from "node:process";
import { pathToFileURL } from "node:url";
import { createTestDatabase } from "@sagascope/core/internal/testing";
import { expect, onTestFinished } from "vitest";
import { CLI } from "../../../../cli/testing/follow-guide.ts";
import { ROOT } from "../../../../installation.ts";
import { createSealKeys } from "../../../up/seal-keys.ts";

export const WAIT = { timeout: 90_000 };

type Variables = Readonly<Record<string, string>>;

/** An empty folder named `shop`, in which a user runs the CLI. */
export function userFolder(shared: Variables = {}) {
  const parent = mkdtempSync(path.join(os.tmpdir(), "sagascope-init-"));
  const cwd = path.join(parent, "shop");
  mkdirSync(cwd);
  // Unlike the installed package, a checkout loads only projects that are ES modules.
  writeFileSync(path.join(parent, "package.json"), '{ "type": "module" }');
  onTestFinished(() => rmSync(parent, { recursive: true }));

  const start = (argv: readonly string[], { isTerminal = false, variables = {} } = {}) => {
    const words = [execPath, CLI, ...argv];
    const line = `exec ${words.map((word) => `'${word}'`).join(" ")}`;
    const [program = "", ...args] = isTerminal ? ["script", "-qec", line, "/dev/null"] : words;
    const own = { CI: "", DATABASE_URL: "", ...shared, ...variables };
    const child = spawn(program, args, { cwd, env: { ...env, ...own } });
    let text = "";
    for (const stream of [child.stdout, child.stderr])
      stream.on("data", (chunk) => {
        text += chunk;
      });
    const ended = once(child, "close").then(([code]) => ({ code, text }));
    onTestFinished(async () => {
      child.kill();
      await ended;
    });
    return {
      ended,
      prints: (expected: string) => expect.poll(() => text, WAIT).toContain(expected),
      type: (keys: string) => child.stdin.write(keys),
    };
  };
  const read = (file: string) => readFileSync(path.join(cwd, file), "utf8");
  return {
    cwd,
    start,
    read,
    files: () => readdirSync(cwd).sort(),
    /** Start a worker on a new database, and wait until it reads all of its inputs. */
    async startWorker(inputs: number, variables: Variables) {
      const database = await createTestDatabase();
      onTestFinished(() => database.drop());
      const settings = { DATABASE_URL: database.url, SAGASCOPE_SEAL_KEYS: createSealKeys() };
      const worker = start(["worker"], { variables: { ...variables, ...settings } });
      const rows = async (text: string) =>
        (await database.pool.query({ text, rowMode: "array" })).rows.map((row) => row.join(" "));
      const expectRows = (text: string) => expect.poll(() => rows(text), WAIT);
      await Promise.race([
        worker.ended.then(({ text }) => Promise.reject(new Error(text))),
        expectRows(
          "SELECT FROM sagascope.worker, json_array_elements(inputs::json) input WHERE input ->> 'state' = 'reading'",
        ).toHaveLength(inputs),
      ]);
      return { expectRows };
    },
  };
}

/** The type errors of these configurations, under the strict settings of the `init` template. */
export async function typeErrorsOf(configs: readonly string[]): Promise<readonly string[]> {
  const load = (name: string) => import(pathToFileURL(path.join(ROOT, "scripts/docs", name)).href);
  const [{ createProgram }, { findTypeErrors }] = [
    await load("program.mjs"),
    await load("samples.mjs"),
  ];
  const files = configs.map((text, at) => [path.join(ROOT, `config-${at}.mts`), text] as const);
  const program = createProgram(new Map(files));
  return files.flatMap(([file, page]) => findTypeErrors(program, { file, page, line: 1 }));
}
