import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { ROOT } from "../steps/paths.mjs";
import { readManifest } from "./manifest.mjs";

/** Write the licences of bundled packages and of their dependencies. */
export function writeNotices(dist, names) {
  const notices = new Map();
  const visit = (name, from) => {
    const folder = findPackage(name, from);
    if (folder === undefined || notices.has(folder)) return;
    const { version, license = "see below", dependencies = {} } = readManifest(folder);
    const texts = readdirSync(folder, { withFileTypes: true })
      .filter((entry) => entry.isFile() && /^(licen[cs]e|notice|copying)/i.test(entry.name))
      .map((entry) => readFileSync(path.join(folder, entry.name), "utf8"));
    notices.set(folder, [`===== ${name} ${version} (${license})`, ...texts].join("\n\n"));
    for (const dependency of Object.keys(dependencies)) visit(dependency, folder);
  };
  for (const name of names) visit(name, path.join(ROOT, "apps/web"));
  const text = [...new Set(notices.values())].sort().join("\n\n");
  writeFileSync(path.join(dist, "THIRD-PARTY-NOTICES.txt"), `${text}\n`);
}

function findPackage(name, from) {
  const folder = path.join(from, "node_modules", name);
  if (existsSync(folder)) return folder;
  return from === path.dirname(from) ? undefined : findPackage(name, path.dirname(from));
}
