import { randomBytes } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import type { SealKeyRing } from "@sagascope/core";
import { plural } from "../../services/plural.ts";
import { dataFolderAt } from "../../services/up/data-folder.ts";
import { currentActor } from "../actor.ts";
import { argumentsOf, textOf } from "../arguments.ts";
import type { Command, Invocation } from "../command.ts";
import { CommandFailedError, UsageError } from "../errors.ts";
import { tableText } from "../table-text.ts";

/** `sagascope seal-keys list` */
export const sealKeysList: Command = {
  summary:
    "List seal keys, how many original payloads each encrypted, and whether it is in the key ring.",
  usage: "",
  options: {},
  run: async (invocation) => {
    const { listSealKeyUse, listUnusableSealKeys } = await import("@sagascope/core/internal");
    const { withDatabase } = await import("../open-database.ts");
    argumentsOf(invocation.positionals, []);
    const ring = await findRing(invocation);
    const { used, unusable } = await withDatabase(invocation, async (sql) => ({
      used: await listSealKeyUse(sql),
      unusable: ring === undefined ? [] : await listUnusableSealKeys(sql, ring),
    }));
    const known = ring?.keyIds ?? [];
    const ids = [...new Set([...known, ...used.map(({ keyId }) => keyId)])];
    const keys = ids.map((keyId) => ({
      keyId,
      letters: used.find((use) => use.keyId === keyId)?.letters ?? 0,
      inRing: known.includes(keyId),
      current: keyId === ring?.currentKeyId,
      ...(known.includes(keyId) && unusable.includes(keyId) ? { wrongSecret: true } : {}),
    }));
    const lines = keys.map(({ keyId, letters, inRing, current, wrongSecret }) => [
      keyId,
      String(letters),
      wrongSecret
        ? "wrong secret: its payloads cannot be decrypted"
        : current
          ? "current"
          : inRing
            ? "yes"
            : "no: its payloads cannot be decrypted",
    ]);
    const text = tableText(["KEY", "DEAD LETTERS", "IN KEY RING"], lines, "no keys");
    invocation.output.result({ count: keys.length, keys }, text);
  },
};

/** `sagascope seal-keys new` */
export const sealKeysNew: Command = {
  summary: "Generate a key for SAGASCOPE_SEAL_KEYS; list it before the existing keys.",
  usage: "[--id k2]",
  options: { id: { type: "string" } },
  help: { id: "key id (default: today's date and a random suffix)" },
  run: async ({ options, positionals, output }) => {
    const { generateSealKey, parseSealKeys } = await import("@sagascope/core");
    argumentsOf(positionals, []);
    const day = new Date().toISOString().slice(0, 10).replaceAll("-", "");
    const id = textOf(options, "id") ?? `k${day}${randomBytes(3).toString("hex")}`;
    const entry = `${id}:${generateSealKey()}`;
    parseSealKeys(entry);
    output.result({ key: entry }, entry);
  },
};

/** `sagascope seal-keys reseal` */
export const sealKeysReseal: Command = {
  summary: "Re-encrypt all original payloads with the current key, so older keys can be removed.",
  usage: "[--no-dry-run --yes --reason TEXT]",
  options: {
    "no-dry-run": { type: "boolean" },
    yes: { type: "boolean" },
    reason: { type: "string" },
  },
  help: {
    "no-dry-run": "apply the change (default: dry run)",
    yes: "confirm; required with --no-dry-run",
    reason: "reason for the audit log; required unless this is a dry run",
  },
  run: async (invocation) => {
    const { listSealKeyUse, resealLetters } = await import("@sagascope/core/internal");
    const { readConsent } = await import("../ask-worker.ts");
    const { withDatabase } = await import("../open-database.ts");
    argumentsOf(invocation.positionals, []);
    const consent = readConsent(invocation.options);
    const ring = await findRing(invocation);
    if (ring === undefined) throw new UsageError("no keys: set SAGASCOPE_SEAL_KEYS");
    const { resealed, broken } = await withDatabase(invocation, async (sql) => {
      if (!consent.dryRun) return resealLetters(sql, ring, { ...consent, actor: currentActor() });
      const used = await listSealKeyUse(sql);
      const old = used.filter(
        ({ keyId }) => keyId !== ring.currentKeyId && ring.keyIds.includes(keyId),
      );
      return { resealed: old.reduce((sum, { letters }) => sum + letters, 0), broken: [] };
    });
    const verb = consent.dryRun ? "would be sealed" : "sealed";
    const text = `${plural(resealed, "original")} ${verb} with '${ring.currentKeyId}'`;
    invocation.output.result({ dryRun: consent.dryRun, resealed, broken }, text);
    if (broken.length > 0)
      throw new CommandFailedError(`${plural(broken.length, "original")} cannot be decrypted`);
  },
};

/**
 * The keys of SAGASCOPE_SEAL_KEYS, or of the house in this folder.
 *
 * @throws {InvalidConfigError} if they are malformed
 */
export async function findRing({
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
