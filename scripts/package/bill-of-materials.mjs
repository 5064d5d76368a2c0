import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { fromRoot } from "../steps/paths.mjs";
import { readManifest } from "./manifest.mjs";

/** The lock file's entries by location, such as `node_modules/pg`. */
export function readLockedPackages() {
  return JSON.parse(readFileSync(fromRoot("package-lock.json"), "utf8")).packages;
}

/** The locations of a package's runtime dependencies. Optional peers are excluded, because users install them. */
export function dependenciesOf(locked, location) {
  const { dependencies, optionalDependencies, peerDependencies = {} } = locked[location];
  const peers = Object.keys(peerDependencies).filter(
    (name) => !locked[location].peerDependenciesMeta?.[name]?.optional,
  );
  const names = [...Object.keys({ ...dependencies, ...optionalDependencies }), ...peers];
  return names.flatMap((name) => locate(locked, name, location) ?? []);
}

function locate(locked, name, from) {
  const location = path.posix.join(from, "node_modules", name);
  if (location in locked) return locked[location].link ? locked[location].resolved : location;
  return from === "." || from === "" ? undefined : locate(locked, name, path.posix.dirname(from));
}

/** The locations of the package's own dependencies, which npm installs beside it. */
export function listInstalledLocations(locked) {
  const found = new Set([""]);
  for (const location of found)
    for (const next of dependenciesOf(locked, location)) found.add(next);
  return [...found].slice(1);
}

/**
 * Write a CycloneDX bill of materials for the third-party packages at these locations. It is based only on the lock
 * file, so it is reproducible and contains no registry or local path.
 *
 * @returns the number of components
 */
export function writeBill(file, locked, locations) {
  const own = componentOf(readManifest("."), "application");
  const components = new Map();
  const refs = new Map([["", own.purl]]);
  for (const location of locations.filter((each) => each.includes("node_modules/")).sort()) {
    if (locked[location].link) continue;
    const name = location.split("node_modules/").at(-1);
    const component = componentOf({ name, ...locked[location] }, "library");
    components.set(component.purl, component);
    refs.set(location, component.purl);
  }
  const graph = new Map(
    [...refs].map(([location, ref]) => {
      const dependsOn = dependenciesOf(locked, location).flatMap((next) => refs.get(next) ?? []);
      return [ref, [...new Set(dependsOn)]];
    }),
  );
  const needed = new Set([...graph.values()].flat());
  graph.get(own.purl).push(...[...components.keys()].filter((ref) => !needed.has(ref)));
  const bill = {
    bomFormat: "CycloneDX",
    specVersion: "1.5",
    version: 1,
    metadata: { component: own },
    components: [...components.values()],
    dependencies: [...graph].map(([ref, dependsOn]) => ({ ref, dependsOn })),
  };
  writeFileSync(file, `${JSON.stringify(bill, null, 2)}\n`);
  return components.size;
}

function componentOf({ name, version, license, integrity }, type) {
  const purl = `pkg:npm/${name.replace("@", "%40")}@${version}`;
  const [, bits, digest] = /\bsha(1|256|384|512)-(\S+)/.exec(integrity ?? "") ?? [];
  const licence = / (OR|AND) /.test(license)
    ? { expression: license }
    : { license: { name: license } };
  return {
    "bom-ref": purl,
    type,
    name,
    version,
    purl,
    licenses: typeof license === "string" ? [licence] : undefined,
    hashes: digest && [
      { alg: `SHA-${bits}`, content: Buffer.from(digest, "base64").toString("hex") },
    ],
  };
}
