// `npm run kafka`: installs what the Kafka tests need: the client, built from source, and the jars of Apache Kafka from Maven
// Central. Both are kept in the user's cache folder and linked as scripts/kafka/node_modules. The build takes some minutes.
//   npm run kafka -- 3.9.1    also fetches that server version; the soak uses this one
// On Debian, it needs:
//   apt-get install default-jre-headless maven g++ make python3 libssl-dev libsasl2-dev zlib1g-dev libzstd-dev
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import {
  cpSync,
  existsSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import os from "node:os";
import path from "node:path";
import { npmCommand } from "./steps/install.mjs";
import { fromRoot } from "./steps/paths.mjs";

/** The same as `KAFKA_VERSION` in the fixture `kafka-installation.ts`. */
const SERVER_VERSION = "4.4.0";
const SOURCE = fromRoot("scripts/kafka");
const CLIENT_INPUTS = [".npmrc", "package.json", "package-lock.json"];
/** The client's build silently omits a feature whose header is missing. */
const OPTIONAL_HEADERS = ["openssl/ssl.h", "sasl/sasl.h", "zlib.h", "zstd.h", "curl/curl.h"];
const CACHE = path.join(
  process.env.XDG_CACHE_HOME || path.join(os.homedir(), ".cache"),
  "sagascope",
);

const modules = path.join(buildClient(), "node_modules");
for (const version of new Set([SERVER_VERSION, ...process.argv.slice(2)]))
  link(fetchServer(version), path.join(modules, `.server-${version}`));
link(modules, path.join(SOURCE, "node_modules"));

/** Build the client, unless it was built from the same sources and libraries, for the same Node. @returns its folder */
function buildClient() {
  const headers = OPTIONAL_HEADERS.filter(hasHeader);
  const platform = `${process.arch} ${process.versions.modules} ${headers}`;
  const folder = path.join(CACHE, `kafka-${fingerprint(CLIENT_INPUTS, platform)}`);
  const marker = path.join(folder, "built");
  if (existsSync(marker)) return folder;
  if (!headers.includes("zstd.h")) fail("the headers of zstd are missing: install libzstd-dev");
  for (const file of CLIENT_INPUTS) cpSync(path.join(SOURCE, file), path.join(folder, file));
  run("npm", ["ci", "--no-audit", "--no-fund", "--loglevel=error"], folder, {
    CKJS_LINKING: "dynamic",
    npm_config_build_from_source: "true", // so that only the npm registry is needed
    ...headersOfNode(),
  });
  writeFileSync(marker, "");
  return folder;
}

/** @returns the folder with the jars of a server version */
function fetchServer(version) {
  if (!/^\d+\.\d+\.\d+$/.test(version)) fail(`'${version}' is not a Kafka version such as 3.9.1`);
  const folder = path.join(CACHE, `kafka-server-${version}-${fingerprint(["pom.xml"])}`);
  if (existsSync(folder)) return folder;
  const partial = `${folder}.${process.pid}`;
  const settings = [`-Dkafka.version=${version}`, `-DoutputDirectory=${partial}`];
  run("mvn", ["-q", "-B", "dependency:copy-dependencies", ...settings], SOURCE);
  renameSync(partial, folder);
  return folder;
}

function fingerprint(files, text = "") {
  const hash = createHash("sha256").update(text);
  for (const file of files) hash.update(readFileSync(path.join(SOURCE, file)));
  return hash.digest("hex").slice(0, 12);
}

function hasHeader(header) {
  const options = { input: `#include <${header}>\n`, stdio: ["pipe", "ignore", "ignore"] };
  const { status, error } = spawnSync("cc", ["-E", "-"], options);
  if (error?.code === "ENOENT") fail("no C compiler: install g++");
  return status === 0;
}

/** Use the headers bundled with Node if there are any; otherwise the build downloads them. */
function headersOfNode() {
  const prefix = path.resolve(process.execPath, "../..");
  const has = existsSync(path.join(prefix, "include/node/node_version.h"));
  return has ? { npm_config_nodedir: prefix } : {};
}

function link(target, place) {
  rmSync(place, { recursive: true, force: true });
  symlinkSync(target, place, "junction");
}

function run(command, args, cwd, environment = {}) {
  const env = { ...process.env, ...environment };
  const options = { cwd, env, stdio: "inherit" };
  const call = command === "npm" ? npmCommand(args, options) : [command, args, options];
  const { status, error } = spawnSync(...call);
  if (status !== 0) fail(`${command} failed: ${error?.message ?? `exit code ${status}`}`);
}

function fail(problem) {
  console.error(`sagascope: ${problem}`);
  process.exit(1);
}
