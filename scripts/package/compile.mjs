import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";
import { buildSync, transformSync } from "esbuild";
import ts from "typescript";
import { sourceOf } from "../../apps/worker/bin/engine-aliases.mjs";
import { fromRoot, ROOT } from "../steps/paths.mjs";
import { makeBundleable, REQUIRE_SHIM } from "./bundleable.mjs";
import { cachedOutput } from "./cached-output.mjs";
import { deferRequires } from "./deferred-requires.mjs";
import { indentWithTabs } from "./indent-with-tabs.mjs";
import { readManifest, VENDORED } from "./manifest.mjs";

const OPTIONAL_PEERS = Object.keys(readManifest(".").peerDependencies);
const TYPE_IMPORT = /^(?:import|export) type (?:\{[^}]*\}|\*(?: as \w+)?|\w+) from "[^"]+";/gm;
const BUNDLER_HINT = /webpackIgnore|turbopackIgnore|@vite-ignore/;

/**
 * Compile the `targets` of a package's `exports`, with their imports, file by file, into a folder that mirrors the
 * repository.
 *
 * Everything that a `.cjs` target imports becomes CommonJS, so `import` and `require` share one copy of the engine
 * under any loader. The rest becomes ESM. `programs` are further entry files, compiled without type declarations.
 * `vendoredNames` are the packages to copy into `dist`.
 */
export function compile(dist, targets, programs = [], vendoredNames = VENDORED) {
  const shared = collectFiles(targets.filter((to) => to.endsWith(".cjs")).map(sourceOf));
  const entries = targets.map((target) => fromRoot(sourceOf(target)));
  const library = collectFiles(targets.map(sourceOf), shared);
  const outputOf = (file) =>
    path.join(dist, path.relative(ROOT, file)).replace(/\.ts$/, shared.has(file) ? ".cjs" : ".mjs");
  const vendored = (name) => path.join(dist, "vendor", `${name}.cjs`);
  const relink = (file, text) =>
    replaceImports(text, (specifier) => {
      const own = findOwnFile(specifier, file);
      const target = vendoredNames.includes(specifier) ? vendored(specifier) : own && outputOf(own);
      return target ? relativeSpecifier(outputOf(file), target) : specifier;
    });
  const shim = path.join(dist, "require-shim.cjs");

  mkdirSync(dist, { recursive: true });
  writeFileSync(shim, REQUIRE_SHIM);
  // A file that is imported only for its types needs no code, which would still take a block on disk.
  const withoutTypes = (text) => text.replace(TYPE_IMPORT, "");
  for (const file of collectFiles(
    [...targets.map(sourceOf), ...programs],
    new Set(),
    withoutTypes,
  )) {
    const output = outputOf(file);
    mkdirSync(path.dirname(output), { recursive: true });
    if (!file.endsWith(".ts")) cpSync(file, output);
    else {
      const source = relink(file, readFileSync(file, "utf8"));
      const shimPath = relativeSpecifier(output, shim);
      const code = cachedOutput([source, shared.has(file), shimPath], () =>
        shared.has(file)
          ? indentWithTabs(makeBundleable(deferRequires(toCommonjs(source)), shimPath))
          : transformSync(source, { loader: "ts", format: "esm" }).code,
      );
      writeFileSync(output, code);
    }
  }
  emitDeclarations(entries, [...library], (file, text) => {
    const output = outputOf(file).replace(/\.([cm])js$/, ".d.$1ts");
    mkdirSync(path.dirname(output), { recursive: true });
    writeFileSync(output, withoutPrivateBrands(tolerateMissingPeers(relink(file, text))));
  });
  for (const name of vendoredNames) {
    buildSync({
      entryPoints: [name],
      absWorkingDir: ROOT,
      bundle: true,
      minify: true,
      keepNames: true,
      format: "cjs",
      platform: "node", // makes esbuild list the exports, so that ESM can import them by name
      mainFields: ["module", "main"], // it can list only those of an ES module
      outfile: vendored(name),
    });
  }
}

/** Copy the migrations to where the compiled worker looks for them. */
export function copyMigrations(dist) {
  cpSync(fromRoot("prisma/migrations"), path.join(dist, "prisma/migrations"), { recursive: true });
}

/** The entry points, the files of this repository that they import, and `known`. */
function collectFiles(entries, known = new Set(), filter = (text) => text) {
  const files = new Set([...known, ...entries.map((entry) => fromRoot(entry))]);
  for (const file of files) {
    if (known.has(file) || !file.endsWith(".ts")) continue;
    for (const own of listOwnImports(filter(readFileSync(file, "utf8")), file)) files.add(own);
  }
  return files;
}

function listOwnImports(text, importer) {
  const { importedFiles } = ts.preProcessFile(text);
  return importedFiles.flatMap(({ fileName }) => findOwnFile(fileName, importer) ?? []);
}

function findOwnFile(specifier, importer) {
  if (specifier.startsWith(".")) return path.resolve(path.dirname(importer), specifier);
  return specifier.startsWith("@sagascope/")
    ? createRequire(importer).resolve(specifier)
    : undefined;
}

function replaceImports(text, replace) {
  return ts.preProcessFile(text).importedFiles.reduceRight((result, { fileName, pos }) => {
    const start = result.indexOf(fileName, pos);
    return result.slice(0, start) + replace(fileName) + result.slice(start + fileName.length);
  }, text);
}

function relativeSpecifier(from, to) {
  const relative = path.relative(path.dirname(from), to).replaceAll(path.sep, "/");
  return relative.startsWith(".") ? relative : `./${relative}`;
}

function toCommonjs(text) {
  // Use TypeScript's compiler. esbuild is faster, but its CommonJS output goes through two getters for every call
  // between modules.
  const { outputText } = ts.transpileModule(text, {
    fileName: "module.cts",
    jsDocParsingMode: ts.JSDocParsingMode.ParseNone,
    compilerOptions: {
      target: ts.ScriptTarget.ES2023,
      module: ts.ModuleKind.NodeNext,
      removeComments: !BUNDLER_HINT.test(text), // the declarations keep them
    },
  });
  return outputText;
}

/** Emit the declarations of the entry points, and of only those files that these declarations lead to. */
function emitDeclarations(entries, library, write) {
  const { config } = ts.readConfigFile(fromRoot("tsconfig.base.json"), ts.sys.readFile);
  const { options } = ts.convertCompilerOptionsFromJson(config.compilerOptions, ROOT);
  // Every file is a root, because TypeScript emits nothing for one that it finds through node_modules.
  const program = ts.createProgram(library, {
    ...options,
    noEmit: false,
    noCheck: true, // `npm run check` does the type checking
    declaration: true,
    emitDeclarationOnly: true,
  });
  const files = new Set(entries);
  for (const file of files) {
    const { diagnostics } = program.emit(program.getSourceFile(file), (_name, text) => {
      write(file, text);
      for (const own of listOwnImports(text, file)) if (own.endsWith(".ts")) files.add(own);
    });
    if (diagnostics.length > 0) {
      throw new Error(ts.formatDiagnostics(diagnostics, ts.createCompilerHost(options)));
    }
  }
}

/**
 * Add `@ts-ignore` to imports of optional broker clients, so that their types are `any` instead of an error when they
 * are not installed.
 */
function tolerateMissingPeers(declarations) {
  return declarations.replace(/^.*(?:from |import\()"([^"]+)".*$/gm, (line, name) =>
    OPTIONAL_PEERS.includes(name) ? `// @ts-ignore optional peer dependency\n${line}` : line,
  );
}

/**
 * Remove the `#private` members from declared classes. TypeScript compares such a class by its declaration, so a project
 * of `@sagascope/core` would not be assignable to the `Project` of `sagascope`.
 */
function withoutPrivateBrands(declarations) {
  return declarations.replace(/^ +#private;\r?\n/gm, "");
}
