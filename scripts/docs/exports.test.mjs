// The published entry points hold what the manual shows. Everything else belongs in `@sagascope/core/internal`.
import { readdirSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { fromRoot } from "../steps/paths.mjs";
import { exportsOf, findUndocumented, listClaims, parseExports } from "./exports.mjs";
import { ENTRY_POINTS, IMPORT_PATHS } from "./program.mjs";

const PAGES = [
  "README.md",
  "packages/core/README.md",
  ...readdirSync(fromRoot("docs"), { recursive: true })
    .filter((file) => file.endsWith(".md"))
    .map((file) => `docs/${file}`),
].map((file) => ({ file, text: readFileSync(fromRoot(file), "utf8").replaceAll("\r\n", "\n") }));
/** Removed, and exported only to refuse its use: see `sagas/removed-options.ts`. */
const REFUSED = "`recommendedOptions`";
const TEXTS = [...PAGES.map(({ text }) => text), REFUSED];
const EXPORTS = Object.fromEntries(
  Object.entries(ENTRY_POINTS).map(([path, file]) => [path, exportsOf(file)]),
);

const findMissing = (text) =>
  listClaims(text)
    .filter(({ path, name }) => !(path in IMPORT_PATHS && exportsOf(IMPORT_PATHS[path]).has(name)))
    .map(({ path, name }) => `${path} ${name}`);

it("every export is named in the docs, or is a type in the declaration of one that is", () => {
  expect(findUndocumented(EXPORTS, TEXTS)).toEqual([]);
});

it("every name that the docs import or list is exported at that path", () => {
  const missing = PAGES.flatMap(({ file, text }) =>
    findMissing(text).map((one) => `${file}: ${one}`),
  );
  expect(missing).toEqual([]);
});

it("sagascope/core, which is the root of @sagascope/core, has every name of sagascope, its brokers and its outbox", () => {
  const names = ["sagascope", "sagascope/brokers", "sagascope/outbox"].flatMap((path) => [
    ...EXPORTS[path].keys(),
  ]);
  expect(names.filter((name) => !EXPORTS["sagascope/core"].has(name))).toEqual([]);
});

it("an undocumented export is reported, and so is a type that only it needs", () => {
  const file = ENTRY_POINTS["sagascope/core"];
  const source = `${readFileSync(file, "utf8")}
    export { csvText } from "./kernel/csv-text.ts";
    export function planAll(): PlanOfAll {}
    export interface PlanOfAll {}`;
  expect(
    findUndocumented({ ...EXPORTS, "sagascope/core": parseExports(file, source) }, TEXTS),
  ).toEqual(["sagascope/core csvText", "sagascope/core planAll", "sagascope/core PlanOfAll"]);
});

it.each([
  ['import { defineSaga, type Gone as Here } from "sagascope";', ["sagascope Gone"]],
  ["Use `toBroker(broker)` or `gone` from `sagascope/brokers`.", ["sagascope/brokers gone"]],
  [
    "| `theirs` | `fromPg`, `defineSaga` | `sagascope/postgres` |",
    ["sagascope/postgres defineSaga"],
  ],
  ['import { defineSaga } from "@sagascope/core/gone";', ["@sagascope/core/gone defineSaga"]],
])("a name at the wrong path is reported: %s", (page, missing) => {
  expect(findMissing(page)).toEqual(missing);
});
