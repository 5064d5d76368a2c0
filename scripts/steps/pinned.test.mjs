import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { fromRoot } from "./paths.mjs";

const EXACT = /^\d+\.\d+\.\d+(-[0-9A-Za-z.-]+)?$/;
const KINDS = ["dependencies", "devDependencies", "optionalDependencies"];

const read = (file) => JSON.parse(readFileSync(file, "utf8"));
const root = read(fromRoot("package.json"));
/** Folders that are installed separately from the workspaces. */
const standalone = ["bench/peers", "scripts/kafka"];
/** Examples that are installed outside the checkout, but type-checked against the versions of the root lock file. */
const copied = ["examples/billing", "examples/partitioned"];
const folders = [".", ...root.workspaces, ...standalone, ...copied];

/** Folders that contain a package.json, excluding installed packages and build output. */
function manifestsBelow(folder) {
  const entries = readdirSync(fromRoot(folder), { withFileTypes: true });
  const own = entries.some(({ name }) => name === "package.json") ? [folder] : [];
  const below = entries
    .filter(
      (entry) =>
        entry.isDirectory() &&
        !["node_modules", "dist"].includes(entry.name) &&
        !entry.name.startsWith("."),
    )
    .flatMap(({ name }) => manifestsBelow(path.posix.join(folder, name)));
  return [...own, ...below];
}

describe("npm dependencies", () => {
  it.each(folders)("are pinned to exact versions in %s", (folder) => {
    const manifest = read(path.join(fromRoot(folder), "package.json"));
    const loose = KINDS.flatMap((kind) =>
      Object.entries(manifest[kind] ?? {}).filter(([, version]) => !EXACT.test(version)),
    );
    expect(loose).toEqual([]);
  });

  it("have their pinning checked in every package.json of the repository", () => {
    const kept = manifestsBelow(".");
    expect(kept.sort()).toEqual([...folders].sort());
  });

  it.each(folders)("have their pinned versions in the lock file, for %s", (folder) => {
    const manifest = read(path.join(fromRoot(folder), "package.json"));
    const home = standalone.includes(folder) ? folder : ".";
    const { packages } = read(path.join(fromRoot(home), "package-lock.json"));
    const wanted = KINDS.flatMap((kind) => Object.entries(manifest[kind] ?? {}));
    const installed = wanted.map(([name]) => {
      const own = packages[`${folder}/node_modules/${name}`] ?? packages[`node_modules/${name}`];
      return [name, own?.link ? packages[own.resolved].version : own?.version];
    });
    expect(installed).toEqual(wanted);
  });

  it.each([".", ...standalone])(
    "each have an integrity checksum in the lock file of %s",
    (folder) => {
      const { packages } = read(path.join(fromRoot(folder), "package-lock.json"));
      const unsure = Object.entries(packages).filter(
        ([at, { link, integrity, inBundle }]) =>
          at.includes("node_modules/") && !link && !inBundle && !integrity,
      );
      expect(unsure.map(([at]) => at)).toEqual([]);
    },
  );
});
