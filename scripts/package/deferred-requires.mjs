// A change to the compiled CommonJS that keeps `import "sagascope"` fast.

/** Packages, and names of our own files, that are slow to load, that many programs never use, and that have no effect when loaded. */
const DEFERRED = [
  "ajv",
  "ajv-formats",
  "croner",
  "yaml",
  "dead-letter-adapter-of-url.cjs", // the adapters of all brokers
  "postgres-client.cjs", // pg
  // What fromXState() and defineProject() call:
  "actor-services.cjs",
  "load-machine.cjs",
  "checked-sources.cjs",
  "data-schemas.cjs",
  "parse-chart.cjs",
  "redaction-settings.cjs",
];

/** An import as TypeScript compiles it. Each use of it reads a property of the constant. */
const IMPORT = /^const (\w+_\d+) = ((?:__import\w+\()?require\("([^"]+)"\)\)?);$/gm;

/** Move the `require` of each deferred module to where the module is used. That stays synchronous, and bundlers still see it. */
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
