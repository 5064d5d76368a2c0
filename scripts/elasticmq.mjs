// `npm run elasticmq`: fetches the jars of ElasticMQ from Maven Central into the user's cache folder, for the SQS tests.
// It needs Maven, and the tests need Java 17.
import { spawnSync } from "node:child_process";
import { existsSync, renameSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { fromRoot } from "./steps/paths.mjs";

/** The fixture `elasticmq.ts` has the same version and folder. */
const VERSION = "1.7.1";
const cache = process.env.XDG_CACHE_HOME || path.join(os.homedir(), ".cache");
const folder = path.join(cache, "sagascope", `jars-elasticmq-${VERSION}`);

if (!existsSync(folder)) {
  const partial = `${folder}.${process.pid}`;
  const settings = [`-Delasticmq.version=${VERSION}`, `-DoutputDirectory=${partial}`];
  const options = { cwd: fromRoot("scripts/elasticmq"), stdio: "inherit" };
  const { status, error } = spawnSync(
    "mvn",
    ["-q", "-B", "dependency:copy-dependencies", ...settings],
    options,
  );
  if (status !== 0) {
    console.error(`sagascope: mvn failed: ${error?.message ?? `exit code ${status}`}`);
    process.exit(1);
  }
  renameSync(partial, folder);
}
