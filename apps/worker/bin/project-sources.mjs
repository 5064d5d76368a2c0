// Compiles the project files that tsx would get wrong: those governed by a different tsconfig.json than the current
// folder's, and those that need decorator metadata, which esbuild cannot emit.
import { existsSync, readFileSync } from "node:fs";
import { createRequire, isBuiltin } from "node:module";
import path from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { findEngineUrl } from "./engine-aliases.mjs";
import { findAliasedFile, findProjectConfig, warn } from "./project-tsconfig.mjs";

const require = createRequire(import.meta.url);
const TYPESCRIPT_FILE = /\.([cm]?ts|tsx)$/;
/** Detects a decorator. A false match inside a comment or a string only costs compile time. */
const DECORATOR = /(^|[\s(,;{}])@[\p{L}_$(]/u;
const BLOCK_COMMENT = /^\s*\/\*.*?\*\//gms;
/**
 * Detects a class. Only classes and JSX depend on the compiler options that tsx would take from the wrong
 * tsconfig.json.
 */
const DEPENDS_ON_OPTIONS = /\bclass\b/;
const DEFINES_FIELDS = /^es(202[2-9]|20[3-9]\d|next)$/i;
const SERVER_ONLY = fileURLToPath(new URL("server-only.cjs", import.meta.url));
const warned = new Set();

/** Resolve a tsconfig `paths` or `baseUrl` alias, or `server-only`, to its file, for both `import` and `require`. */
export function resolveAlias(specifier, importer) {
  // Node's `react-server` condition would do this too, but would also replace React with a build that has no hooks.
  if (specifier === "server-only") return SERVER_ONLY;
  return isBuiltin(specifier) || findEngineUrl(specifier)
    ? undefined
    : findAliasedFile(specifier, importer);
}

/** Node's module resolution hook. */
export function resolve(specifier, context, nextResolve) {
  const { parentURL, conditions } = context;
  const isImport = parentURL?.startsWith("file:") && conditions.includes("import");
  const file = isImport ? resolveAlias(specifier, fileURLToPath(parentURL)) : undefined;
  return nextResolve(file === undefined ? specifier : pathToFileURL(file).href, context);
}

/** Node's module loading hook. */
export function load(url, context, nextLoad) {
  const isImport = url.startsWith("file:") && ![...(context.conditions ?? [])].includes("require");
  const unit = isImport ? findUnit(fileURLToPath(url)) : undefined;
  if (unit === undefined) return nextLoad(url, context);
  const source = isModule(unit.file) ? compile(unit, "esm") : writeFacade(unit);
  return { format: "module", source, shortCircuit: true };
}

/**
 * The path, source and compiler options of a file that this loader must compile; undefined if tsx compiles the file
 * correctly.
 */
export function findUnit(file) {
  const config = TYPESCRIPT_FILE.test(file) ? findProjectConfig(file) : undefined;
  if (config === undefined) return undefined;
  const { options } = config;
  const isLeftToTsx = config.isUsedByTsx && config.includes(file);
  if (isLeftToTsx && !options.emitDecoratorMetadata) return undefined;
  const source = readFileSync(file, "utf8");
  const hasClass = DEPENDS_ON_OPTIONS.test(source);
  const needsMetadata =
    options.emitDecoratorMetadata && hasClass && DECORATOR.test(source.replace(BLOCK_COMMENT, ""));
  const typescript = needsMetadata ? findTypeScript(file, config) : undefined;
  // For compatibility, a file that the current folder's tsconfig.json excludes is compiled with the default options.
  const needsOptions = config.isUsedByTsx
    ? !isLeftToTsx && options.experimentalDecorators && hasClass && DECORATOR.test(source)
    : hasClass || file.endsWith(".tsx");
  return typescript || needsOptions ? { file, source, options, typescript } : undefined;
}

/** @param {"esm" | "cjs"} format */
export function compile(unit, format) {
  const { file, options, typescript } = unit;
  const source = typescript ? transpile(unit, format) : unit.source;
  const fillsImportMeta = format === "cjs" && source.includes("import.meta");
  if (typescript && !fillsImportMeta) return source;
  const meta = { url: pathToFileURL(file).href, filename: file, dirname: path.dirname(file) };
  return require("esbuild").transformSync(source, {
    loader: file.endsWith(".tsx") ? "tsx" : "ts",
    format,
    platform: "node",
    target: `node${process.versions.node}`,
    keepNames: true,
    sourcefile: file,
    sourcemap: "inline",
    define: fillsImportMeta ? { "import.meta": JSON.stringify(meta) } : {},
    tsconfigRaw: { compilerOptions: options },
  }).code;
}

/**
 * Compile with the TypeScript compiler, which emits decorator metadata. It also does the conversion to CommonJS,
 * because NestJS's `forwardRef` relies on how TypeScript's output handles cyclic imports.
 */
function transpile({ file, source, options, typescript: ts }, format) {
  const isJsx = file.endsWith(".tsx");
  const compilerOptions = {
    experimentalDecorators: options.experimentalDecorators,
    emitDecoratorMetadata: true,
    strictNullChecks: options.strictNullChecks ?? options.strict, // decides the metadata of `Type | null`
    useDefineForClassFields:
      options.useDefineForClassFields ?? DEFINES_FIELDS.test(options.target ?? ""),
    verbatimModuleSyntax: format === "esm" && options.verbatimModuleSyntax,
    ...(isJsx
      ? {
          jsx: options.jsx?.startsWith("react-jsx") ? "react-jsx" : "react",
          jsxImportSource: options.jsxImportSource,
        }
      : {}),
    esModuleInterop: true,
    target: "es2022",
    // Given a .cts file name, NodeNext preserves `import()`.
    module: format === "esm" ? "esnext" : isJsx ? "commonjs" : "nodenext",
    sourceMap: true,
  };
  const fileName = isJsx ? file : file.replace(TYPESCRIPT_FILE, format === "esm" ? ".mts" : ".cts");
  const output = ts.transpileModule(source, { fileName, compilerOptions, reportDiagnostics: true });
  const problem = output.diagnostics.find((each) => each.file !== undefined);
  if (problem !== undefined) {
    const { line } = problem.file.getLineAndCharacterOfPosition(problem.start);
    throw new SyntaxError(
      `${file}:${line + 1}: ${ts.flattenDiagnosticMessageText(problem.messageText, " ")}`,
    );
  }
  const map = { ...JSON.parse(output.sourceMapText), sources: [pathToFileURL(file).href] };
  const inline = `data:application/json;base64,${Buffer.from(JSON.stringify(map)).toString("base64")}`;
  return output.outputText.replace(/(?<=\/\/# sourceMappingURL=)[^\n]*\s*$/, inline);
}

/**
 * Find the project's own TypeScript compiler. Version 7 has no JavaScript API, so also try version 6, which can be
 * installed beside it.
 */
function findTypeScript(file, config) {
  for (const from of [file, path.resolve("package.json")]) {
    for (const name of ["typescript", "@typescript/typescript6"]) {
      try {
        const typescript = createRequire(from)(name);
        if (typeof typescript.transpileModule === "function") return typescript;
      } catch {
        // The package cannot be loaded from this location; try the next candidate.
      }
    }
  }
  if (!warned.has(config.file)) {
    warned.add(config.file);
    warn(
      `'${config.file}' sets emitDecoratorMetadata, which needs TypeScript 5 or 6. Without it, injection by type gives undefined. Run 'npm install typescript@6', or compile the project and pass the JavaScript file to --project`,
    );
  }
  return undefined;
}

/** An ES module that requires a CommonJS file, so that `import` and `require` share one copy of its classes. */
function writeFacade({ file, source, options }) {
  const { metafile } = require("esbuild").buildSync({
    stdin: { contents: source, loader: file.endsWith(".tsx") ? "tsx" : "ts", sourcefile: file },
    tsconfigRaw: { compilerOptions: options },
    metafile: true,
    write: false,
    logLevel: "silent",
  });
  const names = Object.values(metafile.outputs)[0].exports.filter((name) => name !== "default");
  return [
    'import { createRequire } from "node:module";',
    `const loaded = createRequire(import.meta.url)(${JSON.stringify(file)});`,
    "export default loaded;",
    ...names.map(
      (name, at) =>
        `const _${at} = loaded[${JSON.stringify(name)}]; export { _${at} as ${JSON.stringify(name)} };`,
    ),
  ].join("\n");
}

function isModule(file) {
  if (/\.[cm]ts$/.test(file)) return file.endsWith(".mts");
  for (let folder = path.dirname(file); ; folder = path.dirname(folder)) {
    const manifest = path.join(folder, "package.json");
    if (existsSync(manifest)) return require(manifest).type === "module";
    if (folder === path.dirname(folder)) return false;
  }
}
