import type { LaneStore } from "../../../ports/engine-store.ts";
import { commitSteps } from "../commit/commit-steps.ts";
import type { Committer } from "../commit/plan-statements.ts";
import { findLetters } from "../dead-letters/find-letter.ts";
import { createDueFloor } from "../growth/due-floor.ts";
import { findFirstStart } from "../instances/first-start.ts";
import { readLedger } from "../instances/read-ledger.ts";
import { findMembers } from "../operations/find-members.ts";
import { findKeyCalls, findPastLetters } from "../operations/find-past.ts";
import { findEnvelope } from "../outbox/find-envelope.ts";
import { findOvertakingTypes } from "../outbox/find-overtaking.ts";
import type { SqlPool, SqlSession } from "../sql.ts";
import { countTimerTry, dueTimers } from "../timers/due-timers.ts";
import type { Announcer } from "./announcer.ts";
import { createDeliveryFloor } from "./delivery-floor.ts";
import { findRecentReceipts } from "./find-recent-receipts.ts";
import { holdDeliveries } from "./hold-deliveries.ts";
import { loadWork } from "./load-work.ts";
import { readDeliveries } from "./read-deliveries.ts";
import { readEnvelopes } from "./read-envelopes.ts";

/**
 * {@link LaneStore} for one worker, on PostgreSQL.
 *
 * @param relaxed - connections with asynchronous commit, used for claims
 */
export function postgresLaneStore(
  sql: SqlPool,
  relaxed: SqlSession,
  announcer: Announcer,
  committer: Committer & Pick<LaneStore, "firstKeyTag">,
  onCommit?: () => void,
): LaneStore {
  const reader = { sql, relaxed, floor: createDeliveryFloor(), ...committer };
  const timerFloor = createDueFloor(sql, "timer", committer.project);
  return {
    readDeliveries: (request) => readDeliveries(reader, request),
    readEnvelopes: (ids, bytesMax) => readEnvelopes(sql, ids, bytesMax),
    holdDeliveries: (ids, alone) => holdDeliveries(relaxed, committer, ids, alone),
    load: (instances, receipts, bytesMax) => loadWork(sql, instances, receipts, { bytesMax }),
    firstKeyTag: () => committer.firstKeyTag(),
    commit: async (commits) => {
      const { effects, projects, topics } = await commitSteps(sql, committer, commits);
      onCommit?.();
      // Another worker may own the shard of a parent whose call has become due, or of a child that a call has restarted.
      const wakesRelative = commits.some(({ settlements, instance }) =>
        settlements.some(
          ({ kind }) => kind === "child-ended" || (instance && kind === "child-awaited"),
        ),
      );
      announcer.announce(
        commits,
        wakesRelative ? [...projects, committer.project] : projects,
        topics,
      );
      return { effects, hasDeliveries: projects.includes(committer.project) };
    },
    dueTimers: (shards, limit, after, held) =>
      dueTimers(relaxed, committer, shards, limit, after, timerFloor.current(), held),
    countTimerTry: (timer, change) => countTimerTry(relaxed, timer, change),
    findOvertakingTypes: (letter) => findOvertakingTypes(sql, letter),
    findEnvelope: (envelopeId, use) => findEnvelope(sql, envelopeId, use),
    findFirstStart: (key, startEvent) => findFirstStart(sql, key, startEvent),
    findRecentReceipts: (scope, event) => findRecentReceipts(sql, scope, event),
    findLedger: async (key) => (await readLedger(sql, key))?.ledger,
    findPastLetters: (key) => findPastLetters(sql, key),
    findKeyCalls: (key, idempotencyKeys) => findKeyCalls(sql, key, idempotencyKeys),
    findMembers: (keys) => findMembers(sql, committer.project, keys),
    findLetter: async (letterId) => (await findLetters(sql, committer.project, [letterId]))[0],
  };
}
