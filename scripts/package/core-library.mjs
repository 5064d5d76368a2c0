import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { CORE_KEYS } from "../../apps/worker/bin/engine-aliases.mjs";
import { npm } from "../steps/install.mjs";
import { fromRoot } from "../steps/paths.mjs";
import { compile, copyMigrations } from "./compile.mjs";
import { writeEntries } from "./core-entries.mjs";
import { readManifest } from "./manifest.mjs";
import { listBundledFolders, writeNotices } from "./notices.mjs";

/** The packages that are shipped as a copy instead of as dependencies. */
const VENDORED = [
  "canonicalize", // `require` cannot load it
  "zod", // takes 8 MB when installed, and only parses the worker's settings
];

/** Write the tarball of the compiled `@sagascope/core` to a folder. Resolves to npm's exit code. */
export async function packCore(destination) {
  const stage = mkdtempSync(path.join(os.tmpdir(), "sagascope-core-"));
  try {
    const root = readManifest(".");
    const targets = Object.fromEntries(
      Object.entries(CORE_KEYS).map(([key, fullKey]) => [key, root.exports[fullKey]]),
    );
    const dist = path.join(stage, "dist");
    compile(dist, Object.values(targets), [], VENDORED);
    copyMigrations(dist);
    writeNotices(dist, listBundledFolders(VENDORED, "apps/worker"));
    const manifest = libraryManifest(root, targets, writeEntries(stage, root.version, targets));
    cpSync(fromRoot("LICENSE"), path.join(stage, "LICENSE"));
    cpSync(fromRoot("packages/core/README.md"), path.join(stage, "README.md"));
    writeFileSync(path.join(stage, "package.json"), JSON.stringify(manifest, null, 2));
    return await npm([
      "pack",
      stage,
      "--loglevel=warn",
      "--pack-destination",
      path.resolve(destination),
    ]);
  } finally {
    rmSync(stage, { recursive: true });
  }
}

function libraryManifest(root, targets, entries) {
  const core = readManifest("packages/core");
  const needed = [...Object.keys(core.dependencies), "pg", "@types/pg"];
  const typesOf = (key) => targets[key].replace(/\.([cm])js$/, ".d.$1ts");
  const keys = Object.keys(targets);
  const exports = keys.map((key) => [key, { types: typesOf(key), default: entries[key] }]);
  const types = keys.slice(1).map((key) => [key.slice(2), [typesOf(key)]]);
  return {
    name: core.name,
    version: core.version,
    description:
      "Durable sagas on PostgreSQL: the saga builder, clients, worker, outbox and test kit of Sagascope",
    license: core.license,
    engines: root.engines,
    main: entries["."],
    types: typesOf("."),
    exports: Object.fromEntries(exports),
    typesVersions: { "*": Object.fromEntries(types) },
    dependencies: Object.fromEntries(
      Object.entries(root.dependencies).filter(([name]) => needed.includes(name)),
    ),
    peerDependencies: root.peerDependencies,
    // pnpm links a peer that is declared only here, so that the entry files find it. npm needs no link, and with an entry in
    // `peerDependencies` it would install a development dependency on `sagascope` in spite of `--omit=dev`.
    peerDependenciesMeta: { ...root.peerDependenciesMeta, [root.name]: { optional: true } },
  };
}
