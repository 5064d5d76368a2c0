import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { afterAll, expect, it } from "vitest";
import { urlFileVariables } from "./url-file-variables.ts";

const dir = mkdtempSync(path.join(os.tmpdir(), "sagascope-url-"));
const file = path.join(dir, "url");
writeFileSync(file, "postgresql://shop@127.0.0.1/shop\n");
afterAll(() => rmSync(dir, { recursive: true }));

it.each(["DATABASE_URL", "SAGASCOPE_DIRECT_DATABASE_URL"])(
  "passes on the file of %s in place of its value",
  (name) => {
    const variables = { [`${name}_FILE`]: file };
    expect(urlFileVariables(variables)).toEqual({ [name]: "", ...variables });
  },
);

it.each([
  ["is gone", { DATABASE_URL_FILE: path.join(dir, "none") }],
  ["is standard input", { DATABASE_URL_FILE: "/dev/stdin" }],
  ["is the application's", { DATABASE_URL_FILE: file, SAGASCOPE_DATABASE_URL: "embedded" }],
])("keeps the value if the file %s", (_case, variables) => {
  expect(urlFileVariables(variables)).toEqual({});
});
