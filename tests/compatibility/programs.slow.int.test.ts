import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import path from "node:path";
import { promisify } from "node:util";
import ts from "typescript";
import { expect, it, onTestFinished } from "vitest";
import { createTestDatabase } from "../../packages/core/src/testing/fixtures/postgres/test-database.ts";
import { createProgram } from "../../scripts/docs/program.mjs";
import { ROOT } from "../../scripts/steps/paths.mjs";

const PROGRAMS = [{ release: "0.10.0", loader: "sagascope/register" }].map((each) => ({
  ...each,
  file: path.join(import.meta.dirname, "programs", `${each.release}.ts`),
}));

it("the programs written against the releases type-check", () => {
  const program = createProgram(
    new Map(PROGRAMS.map(({ file }) => [file, readFileSync(file, "utf8")])),
  );
  const errors = PROGRAMS.flatMap(({ file }) =>
    program.getSemanticDiagnostics(program.getSourceFile(file)),
  );
  expect(ts.formatDiagnostics(errors, ts.createCompilerHost({}))).toBe("");
});

it.each(PROGRAMS)("the program written against $release runs", async ({ loader, file }) => {
  const database = await createTestDatabase({ migrated: false });
  onTestFinished(() => database.drop());
  const { stdout } = await promisify(execFile)(process.execPath, ["--import", loader, file], {
    cwd: ROOT,
    env: { ...process.env, DATABASE_URL: database.url },
  });
  expect(stdout).toBe("done\n");
});
