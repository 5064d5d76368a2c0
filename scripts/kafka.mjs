// `npm run kafka`: builds what the Kafka adapter's tests need: the client, from source, and an in-memory server that speaks Kafka's
// protocol. The build takes some minutes, so it is kept in the user's cache folder and linked as scripts/kafka/node_modules.
// It needs a C++ compiler, make, Python, and the headers of OpenSSL, SASL and zlib; on Debian:
//   apt-get install g++ make python3 libssl-dev libsasl2-dev zlib1g-dev
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { cpSync, existsSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { fromRoot } from "./steps/paths.mjs";

const SOURCE = fromRoot("scripts/kafka");
const INPUTS = [".npmrc", "package.json", "package-lock.json", "mock-kafka.c"];
const CACHE = process.env.XDG_CACHE_HOME || path.join(os.homedir(), ".cache");
const FOLDER = path.join(CACHE, "sagascope", `kafka-${fingerprint()}`);
const CLIENT = path.join(FOLDER, "node_modules/@confluentinc/kafka-javascript");
const LIBRARY = path.join(CLIENT, "build/deps");
const SERVER = path.join(FOLDER, "node_modules/.bin/mock-kafka");

if (!existsSync(SERVER)) build();
rmSync(path.join(SOURCE, "node_modules"), { recursive: true, force: true });
symlinkSync(path.join(FOLDER, "node_modules"), path.join(SOURCE, "node_modules"), "junction");

/** Build the client and the server. The server is linked last, so its presence marks a complete build. */
function build() {
  for (const file of INPUTS) cpSync(path.join(SOURCE, file), path.join(FOLDER, file));
  run("npm", ["ci", "--no-audit", "--no-fund", "--loglevel=error"], {
    CKJS_LINKING: "dynamic",
    npm_config_build_from_source: "true", // a prebuilt binary lacks the library that the server links against
    ...headersOfNode(),
  });
  run("cc", [
    ...["-O1", "-Wall", "-o", SERVER, path.join(FOLDER, "mock-kafka.c")],
    ...["-I", path.join(LIBRARY, "include"), "-L", LIBRARY],
    ...["-l:librdkafka.so.1", `-Wl,-rpath,${LIBRARY}`],
  ]);
}

/** A hash of everything the build depends on: its sources and Node's native module ABI. */
function fingerprint() {
  const hash = createHash("sha256").update(`${process.arch} ${process.versions.modules}`);
  for (const file of INPUTS) hash.update(readFileSync(path.join(SOURCE, file)));
  return hash.digest("hex").slice(0, 12);
}

/** Use the headers bundled with Node if there are any; otherwise the build downloads them. */
function headersOfNode() {
  const prefix = path.resolve(process.execPath, "../..");
  const has = existsSync(path.join(prefix, "include/node/node_version.h"));
  return has ? { npm_config_nodedir: prefix } : {};
}

function run(command, args, environment = {}) {
  const env = { ...process.env, ...environment };
  const { status, error } = spawnSync(command, args, { cwd: FOLDER, env, stdio: "inherit" });
  if (status === 0) return;
  console.error(`sagascope: ${command} failed: ${error?.message ?? `exit code ${status}`}`);
  process.exit(1);
}
