import { RELEASE } from "@sagascope/core/internal";
import type pg from "pg";

/**
 * Seed the project `ops` with a live worker that reports these inputs. Each input is a declared dead-letter source
 * unless its `kind` says otherwise.
 */
export async function seedInputs(
  pool: pg.Pool,
  inputs: readonly { readonly name: string; readonly [field: string]: unknown }[],
): Promise<void> {
  const reports = inputs.map((input) => ({ kind: "source", ...input }));
  await pool.query("INSERT INTO sagascope.letter_source SELECT 'ops', unnest($1::text[])", [
    reports.filter(({ kind }) => kind === "source").map(({ name }) => name),
  ]);
  await pool.query(
    `INSERT INTO sagascope.worker (id, project, host, pid, version, release, machines, inputs, inputs_at, heartbeat_at)
     VALUES ('ops-1', 'ops', 'h', 1, '1', '${RELEASE}', '[]', $1, now(), now() + interval '1 hour')`,
    [JSON.stringify(reports)],
  );
}
