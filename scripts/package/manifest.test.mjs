import { existsSync } from "node:fs";
import { expect, it } from "vitest";
import { findEngineUrl } from "../../apps/worker/bin/engine-aliases.mjs";
import { readManifest, VENDORED } from "./manifest.mjs";

const [root, core, worker] = [".", "packages/core", "apps/worker"].map(readManifest);

it("the package depends on what the engine and the CLI depend on", () => {
  const needed = Object.entries({ ...core.dependencies, ...worker.dependencies }).filter(
    ([name]) => !name.startsWith("@sagascope/") && !VENDORED.includes(name),
  );
  expect(root.dependencies).toEqual({
    ...Object.fromEntries(needed),
    "@types/pg": core.devDependencies["@types/pg"],
  });
  expect(root.optionalDependencies).toEqual(worker.optionalDependencies);
  expect(root.peerDependenciesMeta).toEqual(core.peerDependenciesMeta);
  expect(root.version).toBe(worker.version);
});

it.each(Object.entries(core.exports))(
  "the package includes entry point %s of @sagascope/core",
  (key, source) => {
    const url = findEngineUrl(`@sagascope/core${key.slice(1)}`);
    expect(url).toContain(`packages/core${source.slice(1)}`);
    expect(existsSync(new URL(url))).toBe(true);
  },
);
