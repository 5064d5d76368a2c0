import { openMemoryBackend } from "../simulation/memory-backend.ts";
import type { PostgresBackend } from "../simulation/postgres-backend.ts";
import type { Backend } from "../simulation/worker.ts";

/** A database on a manual clock. The run reads its due times only to skip idle time; the oracle never sees them. */
export interface Installation {
  readonly backend: Backend;
  /** When each pending call, timer, delivery and probe is due. */
  dueTimesMs(): Promise<readonly number[]>;
}

const DUE_TIMES = `
  SELECT (extract(epoch FROM due_at) * 1000)::float8 AS ms FROM (
    SELECT due_at FROM sagascope.effect WHERE status = 'pending'
    UNION SELECT due_at FROM sagascope.timer
    UNION SELECT due_at FROM sagascope.delivery) work
  UNION ALL
  SELECT (state ->> 'nextProbeAtMs')::float8 FROM sagascope.service_gate WHERE state ->> 'nextProbeAtMs' IS NOT NULL`;

export async function openInMemory(): Promise<Installation> {
  const backend = await openMemoryBackend();
  const { openEffects, timers, deliveries, gates } = backend.database;
  return {
    backend,
    dueTimesMs: async () => [
      ...[
        ...openEffects.rows().filter(({ status }) => status === "pending"),
        ...timers.rows(),
        ...deliveries.rows(),
      ].map(({ dueAtMs }) => dueAtMs),
      ...gates.rows().flatMap(({ state }) => Object(state).nextProbeAtMs ?? []),
    ],
  };
}

export function onPostgres(backend: PostgresBackend): Installation {
  return {
    backend,
    dueTimesMs: async () => (await backend.pool.query(DUE_TIMES)).rows.map(({ ms }) => ms),
  };
}
