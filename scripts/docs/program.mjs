import path from "node:path";
import ts from "typescript";
import { CORE_KEYS, sourceOf } from "../../apps/worker/bin/engine-aliases.mjs";
import { readManifest } from "../package/manifest.mjs";
import { fromRoot } from "../steps/paths.mjs";

/** The source file of each library entry point, by the name that users import. */
export const ENTRY_POINTS = Object.fromEntries(
  Object.entries(readManifest(".").exports)
    .filter(([, target]) => target.startsWith("./dist/"))
    .map(([key, target]) => [`sagascope${key.slice(1)}`, fromRoot(sourceOf(target))]),
);

/** The same for both packages. The workspace `@sagascope/core` has most of its entry points only once it is packed. */
export const IMPORT_PATHS = {
  ...ENTRY_POINTS,
  ...Object.fromEntries(
    Object.entries(CORE_KEYS).map(([key, fullKey]) => [
      `@sagascope/core${key.slice(1)}`,
      ENTRY_POINTS[`sagascope${fullKey.slice(1)}`],
    ]),
  ),
};

/** Modules that exist only for the API reference. One that is named after an entry point stands in for it. */
export const API_MODULES = {
  types: fromRoot("scripts/docs/api/types.ts"),
  "sagascope/postgres": fromRoot("scripts/docs/api/postgres.ts"),
};

/** A TypeScript program of the entry points and of `files` (text by path, not on disk), as strict as the `init` template. */
export function createProgram(files) {
  const options = {
    strict: true,
    noEmit: true,
    skipLibCheck: true,
    allowImportingTsExtensions: true,
    target: ts.ScriptTarget.ES2023,
    module: ts.ModuleKind.NodeNext,
    moduleDetection: ts.ModuleDetectionKind.Force,
    types: ["node"],
    typeRoots: [fromRoot("node_modules/@types")],
    paths: Object.fromEntries(Object.entries(IMPORT_PATHS).map(([name, file]) => [name, [file]])),
  };
  const host = ts.createCompilerHost(options);
  const { readFile } = host;
  host.readFile = (file) => files.get(path.resolve(file)) ?? readFile(file);
  const roots = [
    fromRoot("scripts/docs/application.d.ts"),
    ...Object.values(API_MODULES),
    ...Object.values(ENTRY_POINTS),
  ];
  return ts.createProgram([...roots, ...files.keys()], options, host);
}
