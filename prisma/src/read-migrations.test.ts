import { createHash } from "node:crypto";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { planMigrations } from "./plan-migrations.ts";
import { readMigrations } from "./read-migrations.ts";

const LF = "SELECT 1;\nSELECT 2;\n";
const CRLF = "SELECT 1;\r\nSELECT 2;\r\n";

it.each([LF, CRLF])(
  "a migration file's checksum check ignores LF and CRLF differences but detects changed SQL (file content %j)",
  async (text) => {
    const folder = mkdtempSync(path.join(os.tmpdir(), "sagascope-migrations-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    mkdirSync(path.join(folder, "1"));
    writeFileSync(path.join(folder, "1/migration.sql"), text);
    const files = await readMigrations(folder);
    const checksum = (sql: string) => createHash("sha256").update(sql).digest("hex");
    const planAfter = (sql: string) =>
      planMigrations(files, [{ name: "1", checksum: checksum(sql), finishedAt: new Date() }]);

    expect(files).toEqual([{ name: "1", sql: LF, checksum: checksum(LF) }]);
    expect([planAfter(LF), planAfter(CRLF)]).toEqual([[], []]);
    expect(() => planAfter("SELECT 1;\n")).toThrow("was changed");
  },
);
