import { execFile } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { env, execPath } from "node:process";
import { expect } from "vitest";
import { main } from "../main.ts";

/** The unbundled CLI, which runs from the TypeScript sources and can load any project. */
export const CLI: string = path.join(import.meta.dirname, "../../../bin/sagascope.mjs");

const FENCE = /^```(\w+)(?: title="(.+)")?\n([\s\S]+?)^```/gm;
/**
 * Matches the commands that load the project. They need a child process, because a process can load a project only
 * once.
 */
const LOADS_PROJECT = /^(verify|project)\b/;
const PLACEHOLDER = /\b(?:SELECTION|HASH|DRY_RUN)\b/g;

interface Run {
  readonly code: number;
  /** Stdout and stderr combined, as a terminal shows them. */
  readonly output: string;
}

/**
 * Follow a guide in a folder: save its `ts` blocks, apply its `diff` blocks, and run the commands of its `console`
 * blocks. A command must exit with 0, or with the code in its comment, and print what the guide shows. In the expected
 * output, a line of `…` matches any lines, `…` within a line matches any text, and a placeholder captures an id for
 * later commands.
 */
export function openGuide(file: string, cwd: string, variables: Readonly<Record<string, string>>) {
  const blocks = [...readFileSync(file, "utf8").matchAll(FENCE)];
  const ids: Record<string, string> = {};

  const run = (command: string): Promise<Run> => {
    const words = command.replace(/^npx sagascope /, "");
    if (words === command) return runInShell(command, cwd, variables);
    return LOADS_PROJECT.test(words)
      ? runInShell(`"${execPath}" "${CLI}" ${words}`, cwd, variables)
      : runInThisProcess(words, cwd, variables);
  };
  const runSession = async (session: string): Promise<void> => {
    for (const entry of session.split(/^\$ /m).slice(1)) {
      const [line = "", ...shown] = entry.trimEnd().split("\n");
      const [command = "", code = "0"] = line.split(/ +# exits with /);
      const ran = await run(command.replace(PLACEHOLDER, (name) => ids[name] ?? name));
      const match = outputPattern(shown).exec(ran.output.replace(/ +$/gm, ""));
      Object.assign(ids, match?.groups);
      if (match === null) expect.soft(ran.output, command).toBe(`${shown.join("\n")}\n`);
      expect.soft(ran.code, command).toBe(Number(code));
    }
  };

  return {
    /** Follow the blocks before `text`, or all remaining blocks. */
    async followUntil(text?: string): Promise<void> {
      const end = text === undefined ? Infinity : (blocks[0]?.input.indexOf(text) ?? -1);
      expect(end, text).toBeGreaterThan(0);
      const due = blocks.splice(0, blocks.filter(({ index }) => index < end).length);
      for (const [, language, title = "", body = ""] of due) {
        if (language === "console") await runSession(body);
        else if (language === "diff") applyDiff(path.join(cwd, title), body);
        else writeFileSync(path.join(cwd, title), body);
      }
    },
  };
}

function applyDiff(file: string, diff: string): void {
  const without = (sign: string): string =>
    diff.replace(new RegExp(`^[${sign}].*\n`, "gm"), "").replace(/^[ +-]/gm, "");
  const text = readFileSync(file, "utf8");
  expect(text).toContain(without("+"));
  writeFileSync(
    file,
    text.replace(without("+"), () => without("-")),
  );
}

function outputPattern(shown: readonly string[]): RegExp {
  const named = new Set<string>();
  const capture = (name: string): string => {
    if (named.has(name)) return `\\k<${name}>`;
    named.add(name);
    return `(?<${name}>[\\w-]+)`;
  };
  const lines = shown.map((line) =>
    line.trim() === "…"
      ? "(?:.*\n)*?"
      : `${line
          .replace(/[\\^$.*+?()[\]{}|]/g, "\\$&")
          .replace(/(?<=\S) {2,}/g, " +") // the width of a column depends on the ids in it
          .replaceAll("…", ".*")
          .replace(PLACEHOLDER, capture)}\n`,
  );
  return new RegExp(`^${lines.join("")}$`);
}

function runInShell(
  command: string,
  cwd: string,
  variables: Readonly<Record<string, string>>,
): Promise<Run> {
  return new Promise((resolve) => {
    const options = { cwd, env: { ...env, ...variables } };
    execFile("sh", ["-c", `${command} 2>&1`], options, (error, output) =>
      resolve({ code: error === null ? 0 : Number(error.code ?? Number.NaN), output }),
    );
  });
}

async function runInThisProcess(
  words: string,
  cwd: string,
  variables: Readonly<Record<string, string>>,
): Promise<Run> {
  const argv = [...words.matchAll(/"(.*?)"|\S+/g)].map(([word, quoted]) => quoted ?? word);
  let output = "";
  const print = (line: string): void => {
    output += `${line}\n`;
  };
  const { signal } = new AbortController();
  const code = await main({ argv, variables, cwd, signal, print, warn: print });
  return { code, output };
}
