import { writeFileSync } from "node:fs";
import path from "node:path";
import type { Reports } from "../engine/simulation/operator.ts";
import type { World } from "../engine/simulation/world.ts";
import type { Deployment } from "./deployment.ts";

const TABLES = [
  "instance",
  "history",
  "event",
  "effect",
  "timer",
  "delivery",
  "dead_letter",
  "operator_command",
  "alert",
  "alert_notice",
  "worker",
  "lane_shard",
  "feed",
  "feed_cursor",
  "feed_position",
];

function writeRows(folder: string, name: string, rows: readonly object[]): void {
  writeFileSync(
    path.join(folder, `${name}.jsonl`),
    rows.map((row) => `${JSON.stringify(row)}\n`).join(""),
  );
}

/** Save what Sagascope reported in each phase of the repair. */
export function saveReports({ folder }: Deployment, { restarts: _, ...phases }: Reports): void {
  const rows = Object.entries(phases).flatMap(([phase, reports]) =>
    reports.map(({ order: { subject }, status, result, state, letters }) => ({
      subject,
      phase,
      status,
      result,
      state,
      letters,
    })),
  );
  writeRows(folder, "reports", rows);
}

/** Save the logs, tables and providers' books of a failed run, one record per line, so that `grep` finds a subject's story. */
export async function saveEvidence(
  { folder, workers, pool }: Deployment,
  { orders, providers }: World,
): Promise<void> {
  const save = (name: string, rows: readonly object[]) => writeRows(folder, name, rows);
  for (const { pid, output } of workers)
    writeFileSync(path.join(folder, `worker-${pid}.log`), output());
  save("orders", orders);
  save(
    "requests",
    providers.requests.map(({ order, step, tick, caller: _, ...rest }) => ({
      at: new Date(tick),
      subject: order.subject,
      step: step.name,
      ...rest,
    })),
  );
  save(
    "books",
    providers.entries().map(({ order, step, request: _, undoneBy, ...rest }) => ({
      undoneBy: undoneBy.map((by) => (by === "hand" ? by : by.key)),
      subject: order.subject,
      step: step.name,
      ...rest,
    })),
  );
  for (const table of TABLES) {
    const { rows } = await pool
      .query(`TABLE sagascope.${table}`)
      .catch((error) => ({ rows: [{ error: String(error) }] }));
    save(table, rows);
  }
}
