import type pg from "pg";
import type { InstanceReading } from "../../../packages/core/src/client/client-store.ts";
import { handingStartsOver } from "../../../packages/core/src/client/local-worker.ts";
import { createStoreClient } from "../../../packages/core/src/client/store-client.ts";
import type { TakeStart } from "../../../packages/core/src/ports/hand-over.ts";
import { postgresClientStore } from "../../../packages/core/src/stores/postgres/client/postgres-client-store.ts";
import { purgeLetters } from "../../../packages/core/src/stores/postgres/dead-letters/purge-letters.ts";
import { withShownStatus } from "../../../packages/core/src/stores/postgres/instances/read-statuses.ts";
import { requestCommand } from "../../../packages/core/src/stores/postgres/operations/request-command.ts";
import { fromPgPool } from "../../../packages/core/src/stores/postgres/sql.ts";
import { diagnoseSubject } from "../../../packages/core/src/stores/postgres/subjects/diagnose-subject.ts";
import { postgresInspection } from "../../../packages/core/src/testing/fixtures/postgres/postgres-inspection.ts";
import type { Access } from "./world.ts";

const OPEN_LETTERS = `
  SELECT id, consumer, subject, source, reason, errors, event_type AS "eventType", envelope_id AS "envelopeId", work_key AS "workKey",
         (SELECT ref FROM sagascope.effect e WHERE e.id = effect_id) AS "callRef"
  FROM sagascope.dead_letter WHERE resolved_at IS NULL ORDER BY captured_at, work_key`;

const CALLS = `
  SELECT subject, ref, CASE priority WHEN 1 THEN 'high' WHEN -1 THEN 'low' END AS priority FROM sagascope.effect`;

export function postgresAccess(pool: pg.Pool, takeStart?: TakeStart): Access {
  const sql = fromPgPool(pool);
  const store = postgresClientStore(sql);
  return {
    client: createStoreClient(takeStart ? handingStartsOver(store, () => takeStart) : store, {
      async wait(key, _timeoutMs, _signal, isEnough) {
        const reading = (await store.read([key]))[0] as InstanceReading;
        await isEnough?.(reading);
        return reading;
      },
      async waitForChange(request) {
        const [change] = await store.readProgress([request]);
        if (change === undefined) throw new Error("the simulation does not wait");
        return change;
      },
      waitForAnswer: async (request) => (await store.readAnswers([request]))[0],
      close: async () => undefined,
    }),
    openLetters: async () => (await pool.query(OPEN_LETTERS)).rows,
    calls: async () => (await pool.query(CALLS)).rows,
    events: postgresInspection(pool).events,
    findCommand: postgresInspection(pool).findCommand,
    diagnose: (subject) => diagnoseSubject(sql, subject),
    purgeLetters: () =>
      purgeLetters(sql, {
        olderThanMs: 0,
        unresolved: true,
        dryRun: false,
        actor: "operator",
        reason: "cleanup",
      }),
    async statuses(orders) {
      const keys = orders.map(({ saga, subject }) => ({ machineId: saga.name, subject }));
      const rows = await withShownStatus(sql, keys);
      return new Map(rows.map(({ subject, shownStatus }) => [subject, shownStatus]));
    },
    request: (command) => requestCommand(sql, command),
  };
}
