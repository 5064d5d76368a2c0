import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { SEALED_COLUMNS } from "./sealed-columns.ts";

const ROOT = path.resolve(import.meta.dirname, "../../../../..");
const TABLES = SEALED_COLUMNS.map(({ table }) => table);

/** Binary columns that are not encrypted. */
const PLAIN = [
  "deleted_instance.digest",
  "erased_message.digest",
  "instance_address.digest",
  "outbox_dead_letter.payload",
  "outbox_message.payload",
];

/** The files that import `seal`, with the tables that they seal for. */
const SEALERS = {
  "packages/core/src/dead-letters/redacting-capture.ts": ["dead_letter"],
  "packages/core/src/stores/postgres/alerts/channel-secrets.ts": ["alert_channel"],
  "packages/core/src/stores/postgres/dead-letters/reseal-letters.ts": TABLES,
};

describe("the list of encrypted columns (SEALED_COLUMNS)", () => {
  it("includes every binary column of the schema, except those known to be unencrypted", () => {
    const schema: Record<string, string> = JSON.parse(
      readFileSync(path.join(ROOT, "prisma/schema-description.json"), "utf8"),
    );
    const binary = Object.entries(schema)
      .filter(([name, type]) => name.startsWith("column ") && /^bytea|\.sealed/.test(type + name))
      .map(([name]) => name.slice("column ".length));
    const sealed = SEALED_COLUMNS.flatMap(({ table, companion }) =>
      ["sealed", companion ?? []].flat().map((column) => `${table}.${column}`),
    );
    expect(binary.sort()).toEqual([...PLAIN, ...sealed].sort());
  });

  it("includes every table for which the code calls `seal` to encrypt data", () => {
    const callers = ["packages/core/src", "apps/worker/src", "apps/web/src"]
      .flatMap((folder) =>
        readdirSync(path.join(ROOT, folder), { recursive: true, encoding: "utf8" }).map(
          (file) => `${folder}/${file.replaceAll(path.sep, "/")}`,
        ),
      )
      .filter((file) => /(?<!\.test)\.tsx?$/.test(file))
      .filter((file) =>
        /import \{[^}]*\bseal\b[^}]*\}/.test(readFileSync(path.join(ROOT, file), "utf8")),
      );
    expect(callers.sort()).toEqual(Object.keys(SEALERS));
    expect(TABLES).toEqual(expect.arrayContaining(Object.values(SEALERS).flat()));
  });
});
