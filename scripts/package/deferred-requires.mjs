// A change to the compiled CommonJS that keeps `import "sagascope"` fast.

/**
 * Packages and files of our own that are loaded on first use. They are slow to load, unused by many programs, and have
 * no side effects when loaded.
 */
const DEFERRED = [
  "ajv",
  "ajv-formats",
  "croner",
  "yaml",
  "dead-letter-adapter-of-url.cjs", // the adapters of all brokers
  "postgres-client.cjs", // pg
  // Modules that only fromXState() and defineProject() call:
  "actor-services.cjs",
  "load-machine.cjs",
  "checked-sources.cjs",
  "data-schemas.cjs",
  "parse-chart.cjs",
  "redaction-settings.cjs",
];

/** Matches an import as TypeScript compiles it to CommonJS: a constant whose properties are read at each use. */
const IMPORT = /^const (\w+_\d+) = ((?:__import\w+\()?require\("([^"]+)"\)\)?);$/gm;

/**
 * Move the `require` of each deferred module to where the module is used. Loading stays synchronous, and bundlers still
 * see the `require`.
 */
export function deferRequires(commonjs) {
  return [...commonjs.matchAll(IMPORT)]
    .filter(([, , , specifier]) => DEFERRED.includes(specifier.replace(/^\..*\//, "")))
    .reduce(
      (code, [line, name, load]) =>
        code
          .replace(line, `let ${name};`)
          .replace(new RegExp(`\\b${name}(?=\\.)`, "g"), `(${name} ??= ${load})`),
      commonjs,
    );
}
