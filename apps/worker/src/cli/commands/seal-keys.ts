import { randomBytes } from "node:crypto";
import { plural } from "@sagascope/core/internal/words";
import { currentActor } from "../actor.ts";
import { CONSENT_OPTIONS, readConsent } from "../ask-worker.ts";
import { defineCommand } from "../command.ts";
import { CommandFailedError, UsageError } from "../errors.ts";
import { findSealKeyRing } from "../find-seal-key-ring.ts";
import { withDatabase } from "../open-database.ts";
import { text } from "../options.ts";
import { tableText } from "../table-text.ts";

const { reason, ...CONFIRMATION } = CONSENT_OPTIONS;
const CONSENT = {
  usage: "[--no-dry-run --yes --reason TEXT]",
  options: { ...CONFIRMATION, reason },
};

export const sealKeysList = defineCommand({
  summary:
    "List seal keys, how many original payloads and alert channels each encrypted, and whether it is in the key ring.",
  run: async (invocation) => {
    const { surveySealed } = await import("@sagascope/core/internal");
    const ring = await findSealKeyRing(invocation);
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
    // Report one entry per key id, as scripts expect. If several keys share an id, `secrets` lists them separately.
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
});

export const sealKeysNew = defineCommand({
  summary: "Generate a key for SAGASCOPE_SEAL_KEYS; list it before the existing keys.",
  usage: "[--id k2]",
  options: { id: text("key id (default: today's date and a random suffix)") },
  run: async ({ options, output }) => {
    const { generateSealKey } = await import("@sagascope/core/internal");
    const { parseSealKeys } = await import("@sagascope/core");
    const day = new Date().toISOString().slice(0, 10).replaceAll("-", "");
    const id = options.id ?? `k${day}${randomBytes(3).toString("hex")}`;
    const entry = `${id}:${generateSealKey()}`;
    parseSealKeys(entry);
    output.result({ key: entry }, entry);
  },
});

export const sealKeysReseal = defineCommand({
  summary:
    "Re-encrypt all original payloads and alert channels with the current key, so older keys can be removed.",
  ...CONSENT,
  run: async (invocation) => {
    const { listUnusableSealKeys, resealLetters, surveySealed } = await import(
      "@sagascope/core/internal"
    );

    const consent = readConsent(invocation.options);
    const ring = await findSealKeyRing(invocation);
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
});

export const sealKeysAcceptLoss = defineCommand({
  summary: "Let workers import again although the key of some original payloads is lost.",
  ...CONSENT,
  run: async (invocation) => {
    const { acceptKeyLoss, surveySealed } = await import("@sagascope/core/internal");

    const consent = readConsent(invocation.options);
    const ring = await findSealKeyRing(invocation);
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
});

function sumOf<Kind extends string>(uses: readonly Record<Kind, number>[], kind: Kind): number {
  return uses.reduce((sum, use) => sum + use[kind], 0);
}
