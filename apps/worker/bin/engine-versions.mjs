// Compares the engine that this CLI runs with the copies that a project has installed.
import { readFileSync } from "node:fs";
import path from "node:path";

const PACKAGES = ["sagascope", "@sagascope/core"];
const OWN = JSON.parse(
  readFileSync(new URL("../../../package.json", import.meta.url), "utf8"),
).version;
const versions = new Map();

/** The version of the package that Node would load from a folder. `require.resolve` cannot be used, because we redirect it. */
function findVersion(name, folder) {
  const manifest = path.join(folder, "node_modules", name, "package.json");
  if (!versions.has(manifest)) {
    const parent = path.dirname(folder);
    const version =
      readVersion(manifest) ?? (parent === folder ? undefined : findVersion(name, parent));
    versions.set(manifest, version);
  }
  return versions.get(manifest);
}

function readVersion(manifest) {
  try {
    return JSON.parse(readFileSync(manifest, "utf8")).version;
  } catch {
    return undefined; // not installed in this folder
  }
}

function isNewer(version) {
  const releaseOf = (text) => String(text).split(/[-+]/)[0];
  return releaseOf(version).localeCompare(releaseOf(OWN), "en", { numeric: true }) > 0;
}

/**
 * The installed packages whose version differs from this engine's, as seen from a file.
 *
 * @returns {{ found: string, advice: string }[]}
 */
export function listOtherVersions(file) {
  return PACKAGES.flatMap((name) => {
    const version = findVersion(name, path.dirname(file));
    if (version === undefined || version === OWN) return [];
    return {
      found: `${name} ${version} is installed, but this command runs the project on the engine of sagascope ${OWN}`,
      advice:
        name === "sagascope"
          ? "run the project's own CLI, with 'npx sagascope'"
          : "install the same version of both",
    };
  });
}

/**
 * An older engine would ignore the options that it does not know, such as an input schema.
 *
 * @throws {Error} with the code `ENGINE_TOO_OLD` if the file would otherwise load a newer version of the package
 */
export function refuseNewerVersion(name, importer) {
  const version = findVersion(name, path.dirname(importer));
  if (version === undefined || !isNewer(version)) return;
  const message = `'${importer}' is written for ${name} ${version}, but this command has the older engine of sagascope ${OWN}: install sagascope ${version}, and run its CLI`;
  throw Object.assign(new Error(message), { code: "ENGINE_TOO_OLD" });
}
