import { existsSync, readFileSync } from "node:fs";
import path from "node:path";

/** The URL and ingest token of the `sagascope up` running in this folder, as environment variables. */
export function findRunningStack(dataDir = process.env.SAGASCOPE_DATA || ".sagascope") {
  const stack = path.join(dataDir, "running.json");
  const token = path.join(dataDir, "ingest.token");
  if (!existsSync(stack) || !existsSync(token)) return undefined;
  return {
    SAGASCOPE_URL: JSON.parse(readFileSync(stack, "utf8")).url,
    SAGASCOPE_INGEST_TOKEN: readFileSync(token, "utf8").trim(),
  };
}
