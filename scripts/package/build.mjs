import { rmSync } from "node:fs";
import path from "node:path";
import { fromRoot, ROOT } from "../steps/paths.mjs";
import { listInstalledLocations, readLockedPackages, writeBill } from "./bill-of-materials.mjs";
import { compile, copyMigrations } from "./compile.mjs";
import { copyConsole, ensureConsoleBuilt } from "./console.mjs";
import { readManifest, VENDORED } from "./manifest.mjs";
import { listBundledFolders, listCopiedFolders, writeNotices } from "./notices.mjs";

/** Build `dist`: the library, the CLI, the migrations and the console. */
export async function buildPackage() {
  const dist = fromRoot("dist");
  await ensureConsoleBuilt();
  rmSync(dist, { recursive: true, force: true });
  const targets = Object.values(readManifest(".").exports).filter((to) => to.startsWith("./dist/"));
  compile(dist, targets, ["apps/worker/src/cli/main.ts"]);
  copyMigrations(dist);
  copyConsole(path.join(dist, "console"));
  describeContents(dist);
}

/** Write the licences of the third-party code in `dist`, and a bill of materials that adds the package's dependencies. */
export function describeContents(dist) {
  // Tailwind is listed although it is a build tool, because its base styles are part of the console's style sheet.
  const bundled = [
    ...Object.keys(readManifest("apps/web").dependencies),
    "tailwindcss",
    ...VENDORED,
  ];
  const folders = [
    ...listBundledFolders(bundled, "apps/web"),
    ...listCopiedFolders(path.join(dist, "console")).map((folder) => fromRoot(folder)),
  ];
  writeNotices(dist, folders);
  const locked = readLockedPackages();
  const shipped = folders
    .map((folder) => path.relative(ROOT, folder).replaceAll(path.sep, "/"))
    .filter((location) => location in locked);
  writeBill(path.join(dist, "sbom.cdx.json"), locked, [
    ...shipped,
    ...listInstalledLocations(locked),
  ]);
}
