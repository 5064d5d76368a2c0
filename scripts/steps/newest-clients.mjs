import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { npmCommand } from "./install.mjs";
import { fromRoot } from "./paths.mjs";

const KAFKA = "@confluentinc/kafka-javascript";
/** The clients that users install themselves, in whatever version is the newest. */
const CLIENTS = [
  "amqplib",
  "@nats-io/jetstream",
  "@nats-io/transport-node",
  "redis",
  "ioredis",
  "bullmq",
  "@aws-sdk/client-sqs",
  KAFKA,
];

/**
 * Install the newest version of each adapter's client in the user's cache folder. Kafka's is compiled, so it is left
 * out while the version that `npm run kafka` builds is the newest.
 *
 * @returns {string} the folder, for `SAGASCOPE_TEST_CLIENTS`
 */
export function installNewestClients() {
  const cache = process.env.XDG_CACHE_HOME || path.join(os.homedir(), ".cache");
  const folder = path.join(cache, "sagascope", `newest-clients-${process.versions.modules}`);
  mkdirSync(folder, { recursive: true });
  const prefix = path.resolve(process.execPath, "../..");
  const env = {
    ...process.env,
    CKJS_LINKING: "dynamic",
    ...(existsSync(path.join(prefix, "include/node")) && { npm_config_nodedir: prefix }),
  };
  const npm = (...args) =>
    execFileSync(...npmCommand(args, { cwd: folder, env, encoding: "utf8" })).trim();
  const newest = CLIENTS.map((name) => [name, npm("view", name, "version")]);
  console.log(`newest clients: ${newest.map((client) => client.join("@")).join(", ")}`);
  const built = JSON.parse(readFileSync(fromRoot("scripts/kafka/package.json"), "utf8"));
  const wanted = newest.filter(([name, version]) => built.dependencies[name] !== version);
  const manifest = { dependencies: Object.fromEntries(wanted), allowScripts: { [KAFKA]: true } };
  writeFileSync(path.join(folder, "package.json"), JSON.stringify(manifest));
  npm("install", "--no-audit", "--no-fund", "--loglevel=error");
  return folder;
}
