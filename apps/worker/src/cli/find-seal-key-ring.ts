import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import type { SealKeyRing } from "@sagascope/core";
import { dataFolderAt } from "../services/up/data-folder.ts";
import type { Invocation } from "./command.ts";

/**
 * The seal key ring from SAGASCOPE_SEAL_KEYS, or else from the local stack in this folder.
 *
 * @throws {InvalidConfigError} if the keys are malformed
 */
export async function findSealKeyRing({
  env,
  cwd,
}: Pick<Invocation, "env" | "cwd">): Promise<SealKeyRing | undefined> {
  const { parseSealKeys } = await import("@sagascope/core");
  if (env.sealKeys !== undefined) return parseSealKeys(env.sealKeys);
  const { sealKeysFile } = dataFolderAt(path.resolve(cwd, env.dataDir));
  return existsSync(sealKeysFile)
    ? parseSealKeys(readFileSync(sealKeysFile, "utf8").trim())
    : undefined;
}
