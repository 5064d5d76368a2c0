import { writeFileSync } from "node:fs";
import path from "node:path";
import type { World } from "../../packages/core/src/acceptance/simulation/world.ts";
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
  "worker",
  "lane_shard",
];

/** Save the logs, tables and providers' books of a failed run, one record per line, so that `grep` finds a subject's story. */
export async function saveEvidence(
  { folder, workers, pool }: Deployment,
  { orders, providers }: World,
): Promise<void> {
  const save = (name: string, rows: readonly object[]) =>
    writeFileSync(
      path.join(folder, `${name}.jsonl`),
      rows.map((row) => `${JSON.stringify(row)}\n`).join(""),
    );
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
    providers.entries().map(({ order, step, request: _, ...rest }) => ({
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
