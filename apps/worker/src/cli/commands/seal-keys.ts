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

const CONSENT: Pick<Command, "usage" | "options" | "help"> = {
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
};

/** `sagascope seal-keys list` */
export const sealKeysList: Command = {
  summary:
    "List seal keys, how many original payloads and alert channels each encrypted, and whether it is in the key ring.",
  usage: "",
  options: {},
  run: async (invocation) => {
    const { surveySealed } = await import("@sagascope/core/internal");
    const { withDatabase } = await import("../open-database.ts");
    argumentsOf(invocation.positionals, []);
    const ring = await findRing(invocation);
    const survey = await withDatabase(invocation, (sql) => surveySealed(sql, ring));
    const held = survey.keys.map((key, position) => ({
      ...key,
      inRing: true,
      current: position === 0,
    }));
    const unreadable = survey.unreadable.map((use) => {
      const inRing = ring?.keyIds.includes(use.keyId) ?? false;
      return {
        ...use,
        inRing,
        current: use.keyId === ring?.currentKeyId,
        ...(inRing ? { wrongSecret: true } : {}),
      };
    });
    // One entry per id, as scripts expect; `secrets` distinguishes the keys that share it.
    const keys = [...new Set([...held, ...unreadable].map(({ keyId }) => keyId))].map((keyId) => {
      const secrets = survey.keys.filter((key) => key.keyId === keyId);
      const closed = unreadable.find((use) => use.keyId === keyId);
      const uses = closed ? [...secrets, closed] : secrets;
      const entry = {
        keyId,
        inRing: true,
        current: keyId === ring?.currentKeyId,
        ...closed,
        letters: sumOf(uses, "letters"),
        channels: sumOf(uses, "channels"),
      };
      return {
        ...entry,
        ...(closed && { unreadable: closed.letters + closed.channels }),
        ...(secrets.length > 1 && { secrets }),
      };
    });
    const lines = [
      ...held.map((key) => [
        key.keyId,
        String(key.letters),
        String(key.channels),
        key.current ? "current" : "yes",
        key.fingerprint,
      ]),
      ...unreadable.map(({ keyId, letters, channels, lost, inRing }) => [
        keyId,
        String(letters),
        String(channels),
        `${inRing ? "wrong secret" : "no"}: ${lost === letters + channels ? "loss accepted" : "its payloads cannot be decrypted"}`,
        "-",
      ]),
    ];
    const text = tableText(
      ["KEY", "DEAD LETTERS", "ALERT CHANNELS", "IN KEY RING", "FINGERPRINT"],
      lines,
      "no keys",
    );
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
  summary:
    "Re-encrypt all original payloads and alert channels with the current key, so older keys can be removed.",
  ...CONSENT,
  run: async (invocation) => {
    const { listUnusableSealKeys, resealLetters, surveySealed } = await import(
      "@sagascope/core/internal"
    );
    const { readConsent } = await import("../ask-worker.ts");
    const { withDatabase } = await import("../open-database.ts");
    argumentsOf(invocation.positionals, []);
    const consent = readConsent(invocation.options);
    const ring = await findRing(invocation);
    if (ring === undefined) throw new UsageError("no keys: set SAGASCOPE_SEAL_KEYS");
    const { result, unusable } = await withDatabase(invocation, async (sql) => {
      const unusable = await listUnusableSealKeys(sql, ring);
      if (!consent.dryRun) {
        const request = { ...consent, actor: currentActor() };
        return { result: await resealLetters(sql, ring, request), unusable };
      }
      const old = (await surveySealed(sql, ring)).keys.slice(1);
      const result = {
        resealed: sumOf(old, "letters"),
        channels: sumOf(old, "channels"),
        broken: [],
      };
      return { result, unusable };
    });
    const { resealed, channels = 0, broken } = result;
    const verb = consent.dryRun ? "would be sealed" : "sealed";
    const text = `${plural(resealed, "original")} and ${plural(channels, "alert channel")} ${verb} with '${ring.currentKeyId}'`;
    invocation.output.result({ dryRun: consent.dryRun, ...result }, text);
    if (broken.length > 0)
      throw new CommandFailedError(`${plural(broken.length, "sealed value")} cannot be decrypted`);
    if (unusable.length > 0 && !consent.dryRun)
      throw new CommandFailedError(
        `values sealed with key '${unusable.join("', '")}' cannot be decrypted and were not resealed; see 'sagascope seal-keys list'`,
      );
  },
};

/** `sagascope seal-keys accept-loss` */
export const sealKeysAcceptLoss: Command = {
  summary: "Let workers import again although the key of some original payloads is lost.",
  ...CONSENT,
  run: async (invocation) => {
    const { acceptKeyLoss, surveySealed } = await import("@sagascope/core/internal");
    const { readConsent } = await import("../ask-worker.ts");
    const { withDatabase } = await import("../open-database.ts");
    argumentsOf(invocation.positionals, []);
    const consent = readConsent(invocation.options);
    const ring = await findRing(invocation);
    if (ring === undefined)
      throw new UsageError(
        "no keys: set SAGASCOPE_SEAL_KEYS, or SAGASCOPE_DATA to the data folder",
      );
    const lost = await withDatabase(invocation, async (sql) => {
      if (!consent.dryRun) return acceptKeyLoss(sql, ring, { ...consent, actor: currentActor() });
      const { unreadable } = await surveySealed(sql, ring);
      return unreadable.reduce((sum, use) => sum + use.letters - use.lost, 0);
    });
    const verb = consent.dryRun ? "would be marked" : "marked";
    const text = `${plural(lost, "original")} ${verb} as lost: kept, but not readable or replayable without the key`;
    invocation.output.result({ dryRun: consent.dryRun, lost }, text);
  },
};

function sumOf<Kind extends string>(uses: readonly Record<Kind, number>[], kind: Kind): number {
  return uses.reduce((sum, use) => sum + use[kind], 0);
}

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
