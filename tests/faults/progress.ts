// The liveness checks: whatever the test waits for must happen within one bound.
import { setTimeout as delay } from "node:timers/promises";
import { PAUSED_DUE_AT } from "../../packages/core/src/stores/paused-due-at.ts";
import type { Deployment } from "./deployment.ts";
import type { Services } from "./services.ts";
import type { Traffic } from "./traffic.ts";

/** Long enough for a busy machine. It detects workers that have stopped, and does not measure their speed. */
const PROGRESS_BOUND_MS = 240_000;
const POLL_INTERVAL_MS = 500;

/** Leaves out what never ends: the schedule's runs, the callback actors, and a `forEach` that waits for an operator. */
const PENDING_WORK = `
  SELECT what || ' of ' || subject AS what FROM (
    SELECT subject, 'delivery to ' || sink AS what FROM sagascope.delivery
    UNION ALL SELECT subject, 'timer ' || label FROM sagascope.timer
    UNION ALL SELECT subject, 'call ' || src FROM sagascope.effect
      WHERE status = 'pending' AND due_at < '${PAUSED_DUE_AT}' AND NOT (machine_id = 'session' AND revision = 1)
    UNION ALL SELECT target::text, kind || ' command' FROM sagascope.operator_command WHERE finished_at IS NULL
    UNION ALL SELECT 'the intake', 'message' FROM messages WHERE status = 'pending') AS work
  WHERE subject NOT LIKE 'closing%'`;

/**
 * Poll until nothing is awaited any more.
 *
 * @throws if that takes longer than the bound, or if a worker exits by itself
 */
export async function awaitProgress(
  { live }: Pick<Deployment, "live">,
  listAwaited: () => Promise<readonly string[]>,
): Promise<void> {
  for (const deadline = performance.now() + PROGRESS_BOUND_MS; ; await delay(POLL_INTERVAL_MS)) {
    for (const worker of live)
      if (!worker.isRunning())
        throw new Error(`worker ${worker.pid} ended with ${await worker.ended}`);
    const awaited = [...new Set(await listAwaited())];
    if (awaited.length === 0) return;
    if (performance.now() < deadline) continue;
    const first = awaited.slice(0, 10).join("; ");
    throw new Error(`no progress: still waiting for ${first} (${awaited.length} in all)`);
  }
}

/** Wait until neither the workers nor the providers have had work for two polls. */
export function drain(deployment: Deployment, services: Services, traffic: Traffic): Promise<void> {
  let quietPolls = 0;
  return awaitProgress(deployment, async () => {
    const isProviderBusy = services.delayedCount() + (await traffic.sendReplies()) > 0;
    const { rows } = await deployment.pool.query<{ what: string }>(PENDING_WORK);
    quietPolls = isProviderBusy || rows.length > 0 ? 0 : quietPolls + 1;
    return quietPolls >= 2 ? [] : [...rows.map(({ what }) => what), "the providers"];
  });
}

/** Wait until the alert rules have been evaluated from start to end, which the start of the next evaluation shows. */
export function awaitEvaluation({ pool, live }: Pick<Deployment, "pool" | "live">): Promise<void> {
  const starts = new Set<string>();
  return awaitProgress({ live }, async () => {
    const { rows } = await pool.query("SELECT evaluated_at::text AS at FROM sagascope.alert_watch");
    return starts.add(rows[0].at).size > 2 ? [] : ["an evaluation of the alerts"];
  });
}

/** A stalled worker hands its shards to the others, so the work may drain although a dispatcher has frozen. */
export function findStalls({ workers }: Pick<Deployment, "workers">): readonly string[] {
  return workers.flatMap(
    ({ output }) => output().match(/^.*worker is making no progress.*$/gm) ?? [],
  );
}
