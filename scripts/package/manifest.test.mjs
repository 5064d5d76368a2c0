import { existsSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { findEngineUrl, SHARED_SUBPATHS } from "../../apps/worker/bin/engine-aliases.mjs";
import { fromRoot } from "../steps/paths.mjs";
import { listPublishedEntryPoints, readManifest, VENDORED } from "./manifest.mjs";

const [root, core, worker] = [".", "packages/core", "apps/worker"].map(readManifest);

it("the published package declares the same dependencies as the engine and CLI workspaces", () => {
  const needed = Object.entries({ ...core.dependencies, ...worker.dependencies }).filter(
    ([name]) => !name.startsWith("@sagascope/") && !VENDORED.includes(name),
  );
  expect(root.dependencies).toEqual({
    ...Object.fromEntries(needed),
    "@types/pg": `^${core.devDependencies["@types/pg"]}`,
  });
  expect(root.optionalDependencies).toEqual(worker.optionalDependencies);
  expect(root.peerDependenciesMeta).toEqual(core.peerDependenciesMeta);
});

it("every workspace and the changelog's top section have the same version as the published package", () => {
  const versions = root.workspaces.map((folder) => readManifest(folder).version);
  expect(new Set(versions)).toEqual(new Set([root.version]));
  expect(/^## (\S+)/m.exec(readFileSync(fromRoot("CHANGELOG.md"), "utf8"))[1]).toBe(root.version);
});

it("the package does not expose the internal entry point", () => {
  expect(JSON.stringify([root.exports, listPublishedEntryPoints()])).not.toContain("internal");
});

it.each(listPublishedEntryPoints())(
  "the package includes entry point %s of @sagascope/core",
  (key, source) => {
    const url = findEngineUrl(`@sagascope/core${key.slice(1)}`);
    expect(url).toContain(`packages/core${source.slice(1)}`);
    expect(existsSync(new URL(url))).toBe(true);
  },
);

it.each(SHARED_SUBPATHS)("the CLI resolves %s of both packages to the same file", (key) => {
  const url = findEngineUrl(`@sagascope/core${key.slice(1)}`);
  expect(url).toBe(findEngineUrl(`sagascope${key.slice(1)}`));
  expect(existsSync(new URL(url))).toBe(true);
});
