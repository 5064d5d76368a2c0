import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { parseEnv } from "../env.ts";
import { readEnvFiles } from "./env-file.ts";
import { main } from "./main.ts";
import { readPublicUrl } from "./public-url.ts";

const warn = vi.fn();
let cwd: string;
beforeEach(() => {
  warn.mockClear();
  cwd = mkdtempSync(path.join(os.tmpdir(), "sagascope-folder-"));
});
afterEach(() => rmSync(cwd, { recursive: true }));

function write(file: string, content: string | Buffer): void {
  mkdirSync(path.dirname(path.join(cwd, file)), { recursive: true });
  writeFileSync(path.join(cwd, file), content);
}

async function run(...argv: string[]) {
  const lines: string[] = [];
  const print = (line: string) => void lines.push(line);
  const { signal } = new AbortController();
  const code = await main({ argv, variables: {}, cwd, signal, print, warn: print });
  return { code, output: lines.join("\n") };
}

const readEnvFile = (folder: string, environment: Record<string, string>, onWarning: typeof warn) =>
  readEnvFiles(folder, "development", environment, onWarning).variables;

describe(".env", () => {
  const TEXT = 'CITY=Zürich\n# comment\n\nexport KEY = "a#b=c" # comment\n';

  it.each([
    ["LF", TEXT],
    ["CRLF", TEXT.replaceAll("\n", "\r\n")],
    ["a byte order mark", `\uFEFF${TEXT}`],
  ])("is read correctly when saved with %s", (_name, content) => {
    write(".env", content);
    expect(readEnvFile(cwd, {}, warn)).toEqual({ CITY: "Zürich", KEY: "a#b=c" });
  });

  it.each([
    ["Latin-1", Buffer.from(TEXT, "latin1")],
    ["UTF-16LE", Buffer.from(`\uFEFF${TEXT}`, "utf16le")],
    ["UTF-16BE", Buffer.from(`\uFEFF${TEXT}`, "utf16le").swap16()],
    ["UTF-16 without a byte order mark", Buffer.from("A=1\n", "utf16le")],
  ])("is refused like any other file when saved as %s", async (_name, content) => {
    write("file", content);
    expect(await run("chart", "check", "file")).toEqual({
      code: 2,
      output: "sagascope: file 'file' is not UTF-8 text; save it as UTF-8",
    });
    expect(() => parseEnv({ SAGASCOPE_TOKEN_FILE: path.join(cwd, "file") })).toThrow(
      "SAGASCOPE_TOKEN_FILE: the file is not UTF-8 text",
    );
    write(".env", content);
    expect(await run("migrate")).toEqual({
      code: 2,
      output: `sagascope: '${path.join(cwd, ".env")}' is not UTF-8 text; save it as UTF-8`,
    });
  });

  // Windows lets only administrators create symbolic links.
  it.skipIf(process.platform === "win32")("is ignored with a warning if it cannot be read", () => {
    symlinkSync(".env", path.join(cwd, ".env"));
    expect(readEnvFile(cwd, {}, warn)).toEqual({});
    expect(warn).toHaveBeenCalledWith(expect.stringContaining("cannot be read (ELOOP)"));
  });

  it.each([
    "DATABASE_URL=mysql://app",
    "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT=collector:4317",
    "OTEL_EXPORTER_OTLP_ENDPOINT=collector:4317",
  ])("does not make a command fail if it contains another program's setting %s", async (line) => {
    write(".env", line);
    write(
      "chart.json",
      JSON.stringify({ id: "a", initial: "b", states: { b: { type: "final" } } }),
    );
    expect(await run("chart", "check", "chart.json")).toEqual({
      code: 0,
      output: expect.stringContaining(`ignoring ${line.split("=")[0]}`),
    });
  });

  it("does not make a command use its DATABASE_URL when SAGASCOPE_CONSOLE is also set", async () => {
    write(".env", "DATABASE_URL=postgres://127.0.0.1:1/app\nSAGASCOPE_CONSOLE=http://127.0.0.1:1");
    expect(await run("migrate")).toEqual({
      code: 2,
      output: expect.stringContaining("SAGASCOPE_CONSOLE is set"),
    });
  });

  it("does not override environment variables, including a secret set in its _FILE form", () => {
    write(".env", "A=file\nB=file\nDATABASE_URL=postgres://file");
    expect(readEnvFile(cwd, { A: "", DATABASE_URL_FILE: "/secret" }, warn)).toEqual({ B: "file" });
  });

  it("is ignored if it is a folder", () => {
    write(".env/pyvenv.cfg", "");
    expect(readEnvFile(cwd, {}, warn)).toEqual({});
  });

  it("can set DATABASE_URL for the application and SAGASCOPE_DATABASE_URL for Sagascope", () => {
    const urlWith = (SAGASCOPE_DATABASE_URL: string) =>
      parseEnv({ DATABASE_URL: "mysql://app", SAGASCOPE_DATABASE_URL }).databaseUrl;
    expect(urlWith("postgres://sagas")).toBe("postgres://sagas");
    expect(urlWith("embedded")).toBeUndefined();
    expect(() => urlWith("")).toThrow("set SAGASCOPE_DATABASE_URL");
    expect(() => urlWith("embeded")).toThrow("SAGASCOPE_DATABASE_URL: must be");
  });
});

describe("sagascope init", () => {
  it("does not overwrite existing files, and runs even if .env is invalid", async () => {
    const own = ["sagas/booking.ts", "tsconfig.json", "Dockerfile"];
    for (const file of own) write(file, "mine");
    write(".env", "DATABASE_URL=mysql://app");
    const { output } = await run("init", "--docker", "--json");
    expect(JSON.parse(output).created).toEqual([
      "sagas/booking.test.ts",
      "sagascope.config.ts",
      ".dockerignore",
      "compose.production.yml",
    ]);
    for (const file of own) expect(readFileSync(path.join(cwd, file), "utf8")).toBe("mine");
  });

  it.each([
    [["@sagascope/core"], "@sagascope/core"],
    [["@sagascope/core", "sagascope"], "sagascope"],
    [[], "sagascope"],
  ])("with the dependencies %j, writes a project that imports %s", async (names, imported) => {
    const dependencies = Object.fromEntries(names.map((name) => [name, "*"]));
    write("package.json", JSON.stringify({ dependencies }));
    await run("init");
    for (const file of ["sagas/booking.ts", "sagascope.config.ts"])
      expect(readFileSync(path.join(cwd, file), "utf8")).toContain(`} from "${imported}";`);
  });

  it("adds no starter saga to an existing project", async () => {
    write("sagascope.config.mjs", "");
    const { output } = await run("init", "--json");
    expect(JSON.parse(output)).toEqual({ created: [], kept: ["sagascope.config.mjs"] });
  });
});

describe("the console's settings", () => {
  it("ignore a path in SAGASCOPE_PUBLIC_URL with a warning, and a trailing slash without one", () => {
    const output = { note: warn, result: vi.fn(), append: vi.fn() };
    for (const url of ["https://a.example/", "https://a.example/sagas"]) {
      expect(readPublicUrl({ variables: { SAGASCOPE_PUBLIC_URL: url }, output })).toBe(
        "https://a.example",
      );
    }
    expect(warn.mock.calls).toEqual([[expect.stringMatching(/path '\/sagas'.*its own host name/)]]);
  });

  it("must include a session secret", async () => {
    write(".env", "DATABASE_URL=postgres://unused");
    expect(await run("console")).toEqual({
      code: 2,
      output: expect.stringContaining("set BETTER_AUTH_SECRET"),
    });
  });
});
