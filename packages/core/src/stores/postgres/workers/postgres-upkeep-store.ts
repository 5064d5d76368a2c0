import type { UpkeepStore } from "../../../ports/engine-stores.ts";
import { expireApprovals } from "../approvals/list-approvals.ts";
import { deleteExpiredCounts, foldCounts } from "../counts/fold-counts.ts";
import { type LetterPurge, purgeLetters } from "../dead-letters/purge-letters.ts";
import { expireErasures } from "../erasure/find-erasure.ts";
import { recordDatabaseSize } from "../growth/database-size.ts";
import { judgeStalls } from "../incidents/judge-stalls.ts";
import { expireDeletionCounts } from "../instances/key-tags.ts";
import { indexLeftEffects } from "../left-effects/index-left-effects.ts";
import { endBlockedCommands } from "../operations/end-blocked-commands.ts";
import { tallyOutcomes } from "../outcomes/tally-outcomes.ts";
import { deleteExpiredSamples, recordPipes } from "../pipes/record-pipes.ts";
import { groupFailures } from "../saga-failures/group-failures.ts";
import { indexFields } from "../search/index-fields.ts";
import type { SqlPool } from "../sql.ts";
import { indexOrders } from "../traffic/index-orders.ts";
import { forgetReceipts } from "./forget-receipts.ts";

const PARTITION_DAYS_AHEAD = 14;

/** Adds pending changes to the dead-letter tallies. Usually there are none, and then no lock is taken. */
const FOLD = `
  SELECT CASE WHEN EXISTS (SELECT 1 FROM sagascope.letter_tally_change) THEN sagascope.fold_letter_tallies($1) ELSE 0 END
    AS folded`;
const FOLDED_MAX = 20_000;

async function purgeByPolicy(sql: SqlPool, purge: Omit<LetterPurge, "dryRun">): Promise<number> {
  const done = await purgeLetters(sql, {
    ...purge,
    dryRun: false,
    reason: "the project's retention",
  });
  return done.letters;
}

export function postgresUpkeepStore(sql: SqlPool, project: string): UpkeepStore {
  return {
    ensurePartitions: async () => {
      await sql.query("ensure partitions", "SELECT sagascope.ensure_partitions($1)", [
        PARTITION_DAYS_AHEAD,
      ]);
    },
    forgetExpiredReceipts: async () => {
      await expireErasures(sql);
      await expireApprovals(sql);
      await expireDeletionCounts(sql);
      return forgetReceipts(sql);
    },
    foldCounts: () => foldCounts(sql),
    forgetOldCounts: async () =>
      (await deleteExpiredCounts(sql)) + (await deleteExpiredSamples(sql)),
    recordPipes: () => recordPipes(sql),
    recordSize: () => recordDatabaseSize(sql),
    foldTallies: async () => {
      let folded = 0;
      do {
        const [row] = await sql.query<{ folded: number }>("fold tallies", FOLD, [FOLDED_MAX]);
        folded = row?.folded ?? 0;
      } while (folded === FOLDED_MAX);
    },
    indexFields: (bytesMax) => indexFields(sql, project, bytesMax),
    judgeStalls: () => judgeStalls(sql),
    groupFailures: (bytesMax) => groupFailures(sql, bytesMax),
    indexLeftEffects: (bytesMax) => indexLeftEffects(sql, bytesMax),
    tallyOutcomes: () => tallyOutcomes(sql),
    indexOrders: () => indexOrders(sql),
    endBlockedCommands: () => endBlockedCommands(sql, project),
    rollUpTallies: async () => {
      await sql.query("roll up tallies", "SELECT sagascope.roll_up_letter_tallies()");
    },
    purgeLetters: async ({ resolvedMs, unresolvedMs }) => {
      const purge = (olderThanMs: number, unresolved: boolean) =>
        purgeByPolicy(sql, { olderThanMs, unresolved, project, actor: "sagascope" });
      const resolved = resolvedMs === undefined ? 0 : await purge(resolvedMs, false);
      return resolved + (unresolvedMs === undefined ? 0 : await purge(unresolvedMs, true));
    },
  };
}
