// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these are references in env files
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import nextEnv from "@next/env";
import fc from "fast-check";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { defineCommand } from "./command.ts";
import { COMMANDS } from "./commands.ts";
import { readEnvFiles } from "./env-file.ts";
import { main } from "./main.ts";

type Texts = Readonly<Record<string, string>>;

const MODES = ["development", "production", "test"];
const FILES = [
  ".env",
  ".env.local",
  ...MODES.flatMap((mode) => [`.env.${mode}`, `.env.${mode}.local`]),
];

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(path.join(os.tmpdir(), "sagascope-env-"));
});
afterEach(() => rmSync(folder, { recursive: true }));

function write(files: Texts): void {
  for (const [file, text] of Object.entries(files)) writeFileSync(path.join(folder, file), text);
}

function read(files: Texts, environment: Texts = {}, mode = "development"): Texts {
  write(files);
  return readEnvFiles(folder, mode, environment, expect.unreachable).variables;
}

/** What a Next.js application in the folder sees. Its loader works on `process.env`. */
function readAsNext(mode: string, environment: Texts): Texts {
  const real = process.env;
  const initial = { ...environment, NODE_ENV: mode };
  try {
    process.env = { ...initial } as NodeJS.ProcessEnv;
    nextEnv.updateInitialEnv({ V0: undefined, V1: undefined, V2: undefined, ...initial });
    const log = { info: vi.fn(), error: expect.unreachable };
    return {
      ...nextEnv.loadEnvConfig(folder, mode === "development", log, true).parsedEnv,
    } as Texts;
  } finally {
    process.env = real;
  }
}

describe("env files", () => {
  it("give the values that Next.js gives", () => {
    const plain = fc.stringMatching(/^[a-z:/.@]{1,6}$/);
    const piece = fc.oneof(
      plain,
      fc.constantFrom("${V0}", "${V1}", "${V1:-other}", "${NONE}", "${NONE:-other}", "\\$x"),
    );
    const value = fc.array(piece, { maxLength: 3 }).map((pieces) => pieces.join(""));
    const quote = fc.constantFrom("", '"', "'");
    const file = fc.oneof(
      fc
        .dictionary(fc.constantFrom("V0", "V1", "V2"), plain)
        .map((values) => Object.entries(values).map(([name, text]) => `${name}=${text}`)),
      fc
        .tuple(plain, plain, value, quote)
        .chain(([first, second, third, mark]) =>
          fc.shuffledSubarray([`V0=${first}`, `V1=${second}`, `V2=${mark}${third}${mark}`]),
        ),
    );
    const files = fc.tuple(...FILES.map(() => file));
    const given = fc.dictionary(fc.constantFrom("V0", "V1", "V2"), plain, { maxKeys: 1 });
    const check = fc.property(
      files,
      fc.constantFrom(...MODES),
      given,
      (lines, mode, environment) => {
        const texts = Object.fromEntries(
          FILES.map((name, at) => [name, lines[at]?.join("\n") ?? ""]),
        );
        expect(read(texts, environment, mode)).toEqual(readAsNext(mode, environment));
      },
    );
    fc.assert(check, { numRuns: 100 });
  });

  it("leave a password with dollar signs intact, also where another value refers to it", () => {
    const password = fc.stringMatching(/^(\$|\$\$|\$&|\$1|\$HOME|\$PASSWORD|[a-z}]){1,8}$/);
    const check = fc.property(password, password, (written, given) => {
      const text = `PASSWORD=${written}\nURL=a:\${PASSWORD}:\${GIVEN}@b`;
      expect(read({ ".env": text }, { GIVEN: `${given}\${HOME}`, HOME: "/home" })).toEqual({
        PASSWORD: written,
        URL: `a:${written}:${given}\${HOME}@b`,
      });
    });
    fc.assert(check, { numRuns: 50 });
  });

  it("expand references in defaults, and end at a cycle", () => {
    const files = {
      ".env.local": "URL=https://${SITE}/${PAGE:-${HOME_PAGE}}\nSITE=localhost\nHOME_PAGE=index",
      ".env": "SITE=shop\nA=${B}1\nB=${A}2\nC=${C:-own}\nD=\\${SITE}${toString}",
    };
    expect(read(files)).toMatchObject({
      URL: "https://localhost/index",
      A: "21",
      C: "own",
      D: "${SITE}",
    });
  });

  it("are refused if Sagascope's database depends on an unset variable, but not if only the application's does", () => {
    const files = { ".env.local": "DATABASE_URL=postgres://db/${NAME}" };
    expect(() => read(files)).toThrow(
      ".env.local': DATABASE_URL refers to ${NAME}, which is not set",
    );
    expect(read(files, { SAGASCOPE_DATABASE_URL: "embedded" })).toEqual({
      DATABASE_URL: "postgres://db/",
    });
  });

  it("keep nothing of a database that an earlier file replaces", () => {
    const shared = "DATABASE_URL_FILE=/shared\nSAGASCOPE_DIRECT_DATABASE_URL=postgres://shared";
    expect(read({ ".env": shared, ".env.local": "DATABASE_URL=postgres://own" })).toEqual({
      DATABASE_URL: "postgres://own",
    });
  });

  // Windows lets only administrators create symbolic links.
  it.skipIf(process.platform === "win32")(
    "do not fall back to .env if .env.local cannot be read",
    () => {
      symlinkSync(".env.local", path.join(folder, ".env.local"));
      expect(() => read({ ".env": "BANK=live" })).toThrow(".env.local' cannot be read (ELOOP)");
    },
  );
});

describe("a command's mode", () => {
  /** The bank that the command would see, or its error. */
  async function bankOf(name: string, variables: Texts): Promise<string> {
    const lines: string[] = [];
    const print = (line: string) => void lines.push(line);
    const probe = defineCommand({
      summary: "",
      envMode: COMMANDS[name]?.envMode,
      run: async (invocation) => print(`${invocation.variables.BANK}`),
    });
    const { signal } = new AbortController();
    await main(
      { argv: [name], variables, cwd: folder, signal, print, warn: print },
      { [name]: probe },
    );
    return lines.join("\n");
  }

  it.each([
    ["dev", undefined, "development"],
    ["dev", "production", "development"],
    ["migrate", undefined, "development"],
    ["migrate", "production", "production"],
    ["worker", "production", "production"],
    ["worker", "staging", "staging"],
  ])("is, for %s with NODE_ENV %s, %s", async (name, NODE_ENV, mode) => {
    for (const each of [...MODES, "staging"]) write({ [`.env.${each}`]: `BANK=${each}` });
    expect(await bankOf(name, NODE_ENV ? { NODE_ENV } : {})).toBe(mode);
  });

  it.each(["worker", "up", "console"])(
    "must be stated for %s once it decides a file",
    async (name) => {
      write({ ".env": "BANK=shared", ".env.local": "BANK=own" });
      expect(await bankOf(name, {})).toBe("own");
      write({ ".env.production": "BANK=live" });
      expect(await bankOf(name, {})).toContain("cannot tell whether to read .env.production");
    },
  );
});
