import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { ANNOTATIONS, OTHER_TABLES, RECORDS, WORK } from "./erased-tables.ts";

const SCHEMA = new URL("../../../../../../prisma/schema.prisma", import.meta.url);

it("every table is either covered by erasure or listed with the reason why it is not", () => {
  const models = readFileSync(SCHEMA, "utf8").matchAll(/^model [\s\S]*?@@map\("(\w+)"\)/gm);
  const erased = new Set([...ANNOTATIONS, ...WORK, ...RECORDS].map(({ table }) => table));
  expect([...erased, ...Object.keys(OTHER_TABLES)].sort()).toEqual(
    [...models].map(([, table]) => table).sort(),
  );
});
