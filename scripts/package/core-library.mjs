import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { npm } from "../steps/install.mjs";
import { fromRoot } from "../steps/paths.mjs";
import { compile } from "./compile.mjs";
import { listPublishedEntryPoints, readManifest, VENDORED } from "./manifest.mjs";
import { listBundledFolders, writeNotices } from "./notices.mjs";

/** Write the tarball of the compiled `@sagascope/core` to a folder. Resolves to npm's exit code. */
export async function packCore(destination) {
  const stage = mkdtempSync(path.join(os.tmpdir(), "sagascope-core-"));
  try {
    const manifest = libraryManifest();
    const dist = path.join(stage, "dist");
    compile(dist, Object.values(manifest.exports));
    writeNotices(dist, listBundledFolders(VENDORED, "apps/web"));
    cpSync(fromRoot("LICENSE"), path.join(stage, "LICENSE"));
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

function libraryManifest() {
  const root = readManifest(".");
  const core = readManifest("packages/core");
  const needed = [...Object.keys(core.dependencies), "pg", "@types/pg"];
  const exports = listPublishedEntryPoints().map(([key]) => [
    key,
    root.exports[`./core${key.slice(1)}`],
  ]);
  const types = exports
    .slice(1)
    .map(([key, to]) => [key.slice(2), [to.replace(/\.([cm])js$/, ".d.$1ts")]]);
  return {
    name: core.name,
    version: core.version,
    description: "Sagascope's durable statechart engine and transactional outbox, as a library",
    license: core.license,
    engines: root.engines,
    main: root.exports["./core"],
    exports: Object.fromEntries(exports),
    typesVersions: { "*": Object.fromEntries(types) },
    dependencies: Object.fromEntries(
      Object.entries(root.dependencies).filter(([name]) => needed.includes(name)),
    ),
    peerDependencies: root.peerDependencies,
    peerDependenciesMeta: root.peerDependenciesMeta,
  };
}
