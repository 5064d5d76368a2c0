import type { ClientStore, ProgressReading } from "../../../client/client-store.ts";
import type { InstanceKey } from "../../../ports/engine-store.ts";
import { sagaModelOf } from "../../../sagas/saga-model.ts";
import { IS_PENDING } from "../effects/effect-row.ts";
import { withLatestEffects } from "../instances/latest-effects.ts";
import { type LedgerRow, ledgerColumnsSql, readingsOf } from "../instances/read-ledger.ts";
import { STOP_OF_CHILD } from "../instances/stop-sql.ts";
import { SAGA_RECORDS } from "../operations/find-past.ts";
import type { Sql } from "../sql.ts";
import { cachingChartTraits } from "./chart-traits-cache.ts";
import { IS_FAILED_START } from "./known-subjects.ts";
import { IS_SAGA, STATUS_COLUMNS, type StatusRow } from "./read-state.ts";

const refsOfCalls = (condition: string): string => `ARRAY (
  SELECT DISTINCT split_part(e.ref, '[', 1) FROM sagascope.effect e
  WHERE e.machine_id = i.machine_id AND e.subject = i.subject AND e.kind = 'invoke' AND (${condition}) ORDER BY 1)`;

/** True for each saga in which an operator has skipped a call, an item or a request, and for a few others. */
const MAY_HAVE_SKIP = `(i.snapshot::text LIKE ANY (ARRAY ['%"answers":%', '%"reply":"operator"%']) OR EXISTS (
  SELECT FROM sagascope.effect e WHERE e.machine_id = i.machine_id AND e.subject = i.subject
    AND (e.status = 'cancelled' OR e.items -> 'isSupplied' IS NOT NULL) OFFSET 0))`;

/** The snapshot of a healthy saga shows all that `judgeSteps` needs, which saves reading its calls after each change. */
const RECORDS = `CASE WHEN ${IS_SAGA} AND (i.phase NOT IN ('running', 'completed') OR ${MAY_HAVE_SKIP}) THEN ${SAGA_RECORDS} END`;

/**
 * Returns a row only for an instance whose digest is not `$4`, and reads no other's snapshot. It is one statement, so that all
 * facts agree. `OFFSET 0` keeps the facts from being computed once more for the digest.
 */
const READ = `
  SELECT k.n::int, found.*, CASE WHEN found.life IS NULL THEN failed.id END AS "deadLetterId"
  FROM unnest($1::text[], $2::text[], $4::text[]) WITH ORDINALITY AS k (machine_id, subject, digest, n)
  LEFT JOIN LATERAL (
    SELECT * FROM sagascope.instance WHERE machine_id = k.machine_id AND subject = k.subject LIMIT 1) i ON true
  LEFT JOIN LATERAL (
    SELECT mark.*, md5(mark::text) AS digest FROM (
      SELECT (extract(epoch FROM i.started_at) * 1000000)::bigint::text AS life, i.revision, i.chart_id, ${STATUS_COLUMNS},
             ${refsOfCalls(IS_PENDING)} AS accepted,
             ${refsOfCalls(`e.status = 'dead' OR ${STOP_OF_CHILD} IS NOT NULL`)} AS stopped
      WHERE i.status IS NOT NULL OFFSET 0) mark) facts ON true
  LEFT JOIN LATERAL (
    SELECT facts.*, ${ledgerColumnsSql(RECORDS)} WHERE facts.digest IS NOT NULL AND facts.digest IS DISTINCT FROM k.digest OFFSET 0) found ON true
  LEFT JOIN LATERAL (
    SELECT l.id FROM sagascope.dead_letter l
    WHERE i.status IS NULL AND l.machine_id = k.machine_id AND l.subject = k.subject AND l.resolved_at IS NULL AND ${IS_FAILED_START}
    ORDER BY l.last_seen_at DESC LIMIT 1) failed ON true
  WHERE found.life IS NOT NULL OR failed.id IS NOT NULL OR (i.status IS NULL AND k.digest IS NOT NULL)`;

type FoundRow = LedgerRow &
  StatusRow & {
    readonly n: number;
    readonly life: string;
    readonly digest: string;
    readonly accepted: readonly string[];
    readonly stopped: readonly string[];
  };

interface MissingRow {
  readonly n: number;
  readonly life: null;
  readonly version: null;
  readonly deadLetterId: string | null;
}

/** {@link ClientStore.readProgress} */
export function progressReader(sql: Sql): ClientStore["readProgress"] {
  const withTraits = cachingChartTraits(sql);

  return async (requests) => {
    const machines = requests.map(({ key }) => key.machineId);
    const subjects = requests.map(({ key }) => key.subject);
    const digests = requests.map(({ seen }) => seen?.digest ?? null);
    const { rows, charts } = await withTraits((traits) =>
      sql.query<FoundRow | MissingRow>("read progress", READ, [
        machines,
        subjects,
        traits,
        digests,
      ]),
    );
    const found = rows.filter((row) => row.life !== null);
    const sagas = await readingsOf(
      sql,
      found.filter(({ records }) => records !== null),
    );
    const ledgers = new Map(sagas.map((saga) => [nameOf(saga), saga.ledger]));
    const readings = requests.map((): ProgressReading | undefined => undefined);
    for (const row of rows)
      if (row.life === null)
        readings[row.n - 1] = { kind: "missing", deadLetterId: row.deadLetterId ?? undefined };
    for (const row of await withLatestEffects(sql, found, async () => sagas)) {
      const { life, digest, retries: retrying, accepted, stopped } = row;
      const chart = charts.get(row.version.id);
      readings[row.n - 1] = {
        kind: "found",
        mark: { life, digest },
        instance: row,
        shownStatus: row.shownStatus,
        saga: chart && sagaModelOf(chart),
        ledger: ledgers.get(nameOf(row)),
        calls: { retrying, accepted, stopped },
        waits: row.waits,
      };
    }
    return readings;
  };
}

function nameOf({ machineId, subject }: InstanceKey): string {
  return JSON.stringify([machineId, subject]);
}
