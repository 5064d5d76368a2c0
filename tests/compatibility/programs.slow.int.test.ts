import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import path from "node:path";
import { promisify } from "node:util";
import ts from "typescript";
import { expect, it, onTestFinished } from "vitest";
import { createTestDatabase } from "../../packages/core/src/testing/fixtures/postgres/test-database.ts";
import { createProgram } from "../../scripts/docs/program.mjs";
import { ROOT } from "../../scripts/steps/paths.mjs";
import { PREVIOUS_RELEASE } from "./build-release.ts";

const FILE = path.join(import.meta.dirname, "programs", `${PREVIOUS_RELEASE}.ts`);

it("the program written against the previous release type-checks", () => {
  const program = createProgram(new Map([[FILE, readFileSync(FILE, "utf8")]]));
  const errors = program.getSemanticDiagnostics(program.getSourceFile(FILE));
  expect(ts.formatDiagnostics(errors, ts.createCompilerHost({}))).toBe("");
});

it("the program written against the previous release runs", async () => {
  const database = await createTestDatabase({ migrated: false });
  onTestFinished(() => database.drop());
  const { stdout } = await promisify(execFile)(
    process.execPath,
    ["--import", "sagascope/register", FILE],
    {
      cwd: ROOT,
      env: { ...process.env, DATABASE_URL: database.url },
    },
  );
  expect(stdout).toBe("done\n");
});
