import { cpSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { register } from "tsx/esm/api";
import { fromRoot, ROOT } from "../steps/paths.mjs";
import { removeBuildKeys } from "./build-keys.mjs";

/**
 * Packages that Next.js copies into the standalone build but the console never loads: the native image optimizer, and
 * the broker clients that only workers use.
 */
const UNUSED =
  /node_modules[\\/](@img|sharp|@aws|@aws-sdk|@smithy|@nats-io|@?redis|@?ioredis|amqplib)$/;

/** Files that the console reads at run time, but that Next.js does not copy into the standalone build. */
const UNTRACED = [
  "apps/web/.next/static",
  "apps/web/serve",
  ...[
    "package.json",
    "lib",
    ...["package.json", "index.js", "lib"].map((file) => `node_modules/js-yaml/${file}`),
  ].map((file) => `node_modules/@asyncapi/converter/${file}`),
  "node_modules/@asyncapi/react-component/browser/standalone/without-parser.js",
  "node_modules/@asyncapi/react-component/styles/default.min.css",
];

/** Build the console unless the build that `npm start` uses is up to date. */
export async function ensureConsoleBuilt() {
  const unregister = register();
  const { buildConsole } = await import("../../apps/worker/src/services/up/build-console.ts");
  const { findBuildProgram } = await import("../../apps/worker/src/services/up/programs.ts");
  await unregister();
  await buildConsole({
    root: ROOT,
    program: findBuildProgram(),
    env: process.env,
    logFile: fromRoot(".reports/console-build.log"),
    signal: new AbortController().signal,
    note: (text) => console.error(`sagascope: ${text}`),
  });
}

/** Copy the standalone build in a form that survives `npm pack`: no symbolic links, native code or local paths. */
export function copyConsole(target) {
  const standalone = fromRoot("apps/web/.next/standalone");
  const links = path.join(standalone, "apps/web/.next/node_modules");
  const omitted = [links, path.join(standalone, "apps/web/server.js")];
  cpSync(standalone, target, {
    recursive: true,
    filter: (file) =>
      !omitted.includes(file) &&
      !UNUSED.test(file) &&
      !/(\.nft\.json|[\\/]\.env[.\w]*)$/.test(file),
  });
  importByRealName(path.join(target, "apps/web/.next/server"), links);
  for (const file of UNTRACED) cpSync(fromRoot(file), path.join(target, file), { recursive: true });
  removeBuildKeys(path.join(target, "apps/web/.next"));

  const config = path.join(target, "apps/web/.next/required-server-files.json");
  const root = path.resolve(ROOT);
  const portable = JSON.parse(readFileSync(config, "utf8"), (_key, value) =>
    typeof value === "string" && value.startsWith(root)
      ? `/sagascope${value.slice(root.length)}`
      : value,
  );
  writeFileSync(config, JSON.stringify(portable));
}

/**
 * Rewrite the build's imports of external packages to their real names. Turbopack imports them through symbolic links
 * such as `pg-<hash>`, and npm drops links. A copy under that name would be a second `pg`, whose pools Prisma's adapter
 * does not recognize.
 */
function importByRealName(server, links) {
  const aliases = readdirSync(links).flatMap((name) =>
    name.startsWith("@") ? readdirSync(path.join(links, name)) : name,
  );
  const hashes = new RegExp(
    aliases.map((alias) => alias.slice(alias.lastIndexOf("-"))).join("|"),
    "g",
  );
  for (const name of readdirSync(server, { recursive: true })) {
    if (!name.endsWith(".js")) continue;
    const text = readFileSync(path.join(server, name), "utf8");
    const replaced = text.replace(hashes, "");
    if (replaced !== text) writeFileSync(path.join(server, name), replaced);
  }
}
