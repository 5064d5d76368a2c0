import { cpSync, rmSync } from "node:fs";
import path from "node:path";
import { fromRoot } from "../steps/paths.mjs";
import { compile } from "./compile.mjs";
import { copyConsole, ensureConsoleBuilt } from "./console.mjs";
import { readManifest } from "./manifest.mjs";
import { writeNotices } from "./notices.mjs";

/** Build `dist`: the library, the CLI, the migrations and the console. */
export async function buildPackage() {
  const dist = fromRoot("dist");
  await ensureConsoleBuilt();
  rmSync(dist, { recursive: true, force: true });
  const targets = Object.values(readManifest(".").exports).filter((to) => to.startsWith("./dist/"));
  compile(dist, targets, ["apps/worker/src/cli/main.ts"]);
  cpSync(fromRoot("prisma/migrations"), path.join(dist, "prisma/migrations"), { recursive: true });
  copyConsole(path.join(dist, "console"));
  writeNotices(dist, Object.keys(readManifest("apps/web").dependencies));
}
