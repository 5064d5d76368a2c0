import type {
  LetterCount,
  PreviewSource,
  StoredVersion,
} from "../../../operations/preview/preview-source.ts";
import { CAUSE_TITLE } from "../dead-letters/cause-sql.ts";
import { LETTER_COLUMNS, type LetterRow, toLetter } from "../dead-letters/find-letter.ts";
import { findFirstStart } from "../instances/first-start.ts";
import { readLedger } from "../instances/read-ledger.ts";
import { loadWork } from "../lanes/load-work.ts";
import { findPastLetters } from "../operations/find-past.ts";
import { findChart, findVersion } from "../projects/find-chart.ts";
import { listSubscriptions } from "../projects/list-subscriptions.ts";
import { readDisplayRedaction } from "../projects/read-redaction.ts";
import type { SqlPool, SqlSession } from "../sql.ts";
import { readOnly } from "./read-only.ts";
import { readSteps } from "./read-steps.ts";

const PAGE_LETTERS = 100;

/** Reads the database's time, rounded up because a `Date` has no microseconds. */
const READ_TIME = "SELECT clock_timestamp() + interval '1 millisecond' AS now";

const LIST_VERSIONS = `
  SELECT v.id, v.machine_id AS "machineId", v.version, v.structure_hash AS "structureHash", v.content_hash AS "contentHash", v.chart,
         EXISTS (SELECT FROM sagascope.machine m WHERE m.chart_id = v.id) AS "isDeployed"
  FROM sagascope.machine_version v WHERE v.project = $1 ORDER BY v.machine_id, v.id`;

const IS_OPEN = "project = $1 AND resolved_at IS NULL AND captured_at < $2";
const IS_PLANNED = "source = 'envelope'";

const LIST_LETTERS = `
  SELECT ${LETTER_COLUMNS}, fingerprint, ${CAUSE_TITLE} AS title, captured_at::text AS at FROM sagascope.dead_letter
  WHERE ${IS_OPEN} AND ${IS_PLANNED} AND subject >= $3 AND (subject, captured_at, id) > ($3, $4::timestamptz, $5)
  ORDER BY subject, captured_at, id LIMIT ${PAGE_LETTERS}`;

const COUNT_OTHER_LETTERS = `
  SELECT fingerprint, source, min(${CAUSE_TITLE}) AS "causeTitle", count(*)::int AS letters FROM sagascope.dead_letter
  WHERE ${IS_OPEN} AND NOT ${IS_PLANNED} GROUP BY fingerprint, source ORDER BY count(*) DESC, fingerprint`;

interface OpenRow extends LetterRow {
  readonly fingerprint: string;
  readonly title: string;
  readonly at: string;
}

/**
 * The project data that a preview reads. Every statement runs in a short read-only transaction; the pool needs two
 * connections.
 */
export function postgresPreviewSource(sql: SqlPool, project: string): PreviewSource {
  const read = <Result>(run: (tx: SqlSession) => Promise<Result>) =>
    readOnly(sql, "read for a preview", run);
  return {
    charts: {
      findChart: (chartId) => read((tx) => findChart(tx, chartId)),
      findVersion: (machineId, version) => read((tx) => findVersion(tx, machineId, version)),
      listSubscriptions: () => read((tx) => listSubscriptions(tx, project)),
    },
    async now() {
      const [row] = await read((tx) =>
        tx.query<{ readonly now: Date }>("read the time", READ_TIME),
      );
      return row?.now ?? new Date();
    },
    listVersions: () =>
      read((tx) => tx.query<StoredVersion>("list chart versions", LIST_VERSIONS, [project])),
    readRedaction: () => read(readDisplayRedaction),
    readSteps: (machineId, from, before) => readSteps(sql, machineId, from, before),
    async readLetters(before, visit) {
      let after: readonly string[] | undefined = ["", "-infinity", ""];
      while (after !== undefined) {
        const values: readonly unknown[] = [project, before, ...after];
        after = await read(async (tx) => {
          const rows = await tx.query<OpenRow>("list open dead letters", LIST_LETTERS, values);
          await visit({
            letters: rows.map((row) => ({
              ...toLetter(row),
              fingerprint: row.fingerprint,
              causeTitle: row.title,
            })),
            load: (instances, receipts) => loadWork(tx, instances, receipts, { isPreview: true }),
            findFirstStart: (key, startEvent) => findFirstStart(tx, key, startEvent),
            findLedger: async (key) => (await readLedger(tx, key))?.ledger,
            findPastLetters: (key) => findPastLetters(tx, key),
          });
          const last = rows[PAGE_LETTERS - 1];
          return last && [last.subject, last.at, last.id];
        });
      }
    },
    countOtherLetters: (before) =>
      read((tx) =>
        tx.query<LetterCount>("count open dead letters", COUNT_OTHER_LETTERS, [project, before]),
      ),
  };
}
