import type { Purged, RetentionPolicy } from "@sagascope/core/internal";
import { sizeText } from "../../services/size-text.ts";
import { currentActor } from "../actor.ts";
import { parseDurationOption } from "../arguments.ts";
import { CONSENT_OPTIONS, REASON, readConsent } from "../ask-worker.ts";
import { defineCommand } from "../command.ts";
import { UsageError } from "../errors.ts";
import { withDatabase } from "../open-database.ts";
import { flag, parsed } from "../options.ts";
import { tableText } from "../table-text.ts";

const AGES = ["events", "history", "instances", "receipts", "operations"] as const;

export const retentionPurge = defineCommand({
  summary:
    "Delete data that is older than the given ages and no longer needed (dry run by default).",
  usage:
    "[--events AGE] [--history AGE] [--instances AGE] [--receipts AGE] [--operations AGE] [--no-dry-run --yes --reason TEXT]",
  options: {
    events: parsed("envelopes older than this, such as 30d", parseDurationOption),
    history: parsed("history of finished instances", parseDurationOption),
    instances: parsed("finished instances, with their service calls", parseDurationOption),
    receipts: parsed(
      "inbox receipts; a later redelivery is then processed again",
      parseDurationOption,
    ),
    operations: parsed(
      "finished operator commands and bulk jobs, and frozen selections",
      parseDurationOption,
    ),
    "dry-run": CONSENT_OPTIONS["dry-run"],
    "no-dry-run": flag("delete the data (default: dry run)"),
    yes: flag("confirm; required with --no-dry-run"),
    reason: REASON,
  },
  run: async (invocation) => {
    const { postgresRetentionStore, purgeByHand } = await import("@sagascope/core/internal");
    const policy = readPolicy(invocation.options);
    const { dryRun, reason = "" } = readConsent(invocation.options);
    const { purged } = await withDatabase(invocation, (sql) =>
      dryRun
        ? postgresRetentionStore(sql).preview(policy)
        : purgeByHand(sql, { policy, reason, actor: currentActor() }, invocation.signal),
    );
    invocation.output.result({ dryRun, purged }, purgedText(purged, dryRun));
  },
});

function readPolicy(
  options: Readonly<Record<(typeof AGES)[number], number | undefined>>,
): RetentionPolicy {
  const given = AGES.flatMap((name) => {
    const keepMs = options[name];
    return keepMs === undefined ? [] : [[name, keepMs] as const];
  });
  if (given.length === 0) throw new UsageError("specify what to purge, for example --events 30d");
  const tooShort = given.find(([, keepMs]) => keepMs < DAY_MS);
  if (tooShort !== undefined) throw new UsageError(`--${tooShort[0]} must be a day (1d) or more`);
  return Object.fromEntries(given);
}

/** One day, which is the minimum retention period. */
const DAY_MS = 86_400_000;

function purgedText(purged: readonly Purged[], dryRun: boolean): string {
  return tableText(
    ["WHAT", "NAME", "ROWS", "KEPT", "SIZE", dryRun ? "WOULD BE" : "WAS"],
    purged.map((row) => [
      row.what,
      row.name,
      String(row.rows),
      keptText(row),
      row.bytes === undefined ? "-" : sizeText(row.bytes),
      row.heldBy !== undefined
        ? `kept: held by ${row.heldBy}`
        : row.kind === "partition"
          ? "dropped"
          : row.rows > 0
            ? "deleted"
            : "kept",
    ]),
    "nothing is old enough",
  );
}

function keptText({ keptFor = {} }: Purged): string {
  const reasons = Object.entries(keptFor).map(([reason, rows]) => `${rows} for ${reason}`);
  return reasons.join(", ") || "0";
}
