import { OperationRefusedError } from "../../../operations/errors.ts";
import { checkedReason } from "../../../operations/jobs/job-request.ts";
import { findNamedService } from "../../../operations/services/find-named-service.ts";
import type { ServiceName, ServiceView } from "../../../operations/services/service-view.ts";
import { appendAudit } from "../audit/append-audit.ts";
import { postgresGateStore } from "../gates/postgres-gate-store.ts";
import type { Sql, SqlPool } from "../sql.ts";
import { requireNoOlderWorkers } from "../workers/exclude-older-workers.ts";
import { listServices, PAUSE_IS_ACTIVE } from "./list-services.ts";

const READ_CLOCK = "SELECT clock_timestamp() AS now";

const LOCK_PAUSE = `
  SELECT FROM sagascope.service_pause p WHERE project = $1 AND target = $2 AND ${PAUSE_IS_ACTIVE} FOR UPDATE`;

/** An operator's request to resume a service. */
export interface ServiceAction extends ServiceName {
  readonly actor: string;
  readonly reason?: string | undefined;
}

/** An operator's request to pause a service. Without `endsAt`, the pause lasts until the service is resumed. */
export interface PauseAction extends ServiceAction {
  readonly endsAt?: Date | undefined;
}

/**
 * Pause a service, or replace its pause, and audit that in the same transaction.
 *
 * @returns the service afterwards
 * @throws {OperationRefusedError} if the name, reason or end is invalid, or workers that ignore pauses may still run
 */
export async function pauseService(pool: SqlPool, action: PauseAction): Promise<ServiceView> {
  const { actor, endsAt } = action;
  const { reason = "" } = checkedReason(
    "service pause",
    action.reason,
    true,
    OperationRefusedError,
  );
  return pool.transaction("pause service", async (sql) => {
    await requirePausable(sql, endsAt);
    const service = findNamedService(await listServices(sql), action);
    const { project, target } = service;
    const pause = { target, reason, pausedBy: actor, endsAtMs: endsAt?.getTime() };
    await postgresGateStore(sql, project).pause(pause);
    const detail = { project, endsAt: endsAt?.toISOString() ?? null };
    const entry = { actor, action: "service pause", target, outcome: "paused", reason, detail };
    return finish(sql, service, entry);
  });
}

/**
 * End a service's pause, and audit that in the same transaction. Workers then release its waiting calls.
 *
 * @returns the service afterwards, which an outage or a paused limit may still hold
 * @throws {OperationRefusedError} if the name is invalid, or the service is not paused
 */
export async function resumeService(pool: SqlPool, action: ServiceAction): Promise<ServiceView> {
  const { reason } = checkedReason("service resume", action.reason, false, OperationRefusedError);
  return pool.transaction("resume service", async (sql) => {
    const service = findNamedService(await listServices(sql), action);
    const { project, target } = service;
    const active = await sql.query("lock pause", LOCK_PAUSE, [project, target]);
    if (active.length === 0) throw new OperationRefusedError(notPausedText(service));
    await postgresGateStore(sql, project).resume(target);
    const entry = { actor: action.actor, action: "service resume", target, outcome: "resumed" };
    return finish(sql, service, { ...entry, reason, detail: { project } });
  });
}

async function requirePausable(sql: Sql, endsAt: Date | undefined): Promise<void> {
  await requireNoOlderWorkers(sql, "ignore a pause");
  const [row] = await sql.query<{ now: Date }>("check pause", READ_CLOCK);
  if (row !== undefined && endsAt !== undefined && endsAt <= row.now)
    throw new OperationRefusedError(
      `the pause must end in the future, but ${endsAt.toISOString()} has passed`,
    );
}

function notPausedText({ name, status, heldByLimit }: ServiceView): string {
  if (status === "unavailable")
    return `'${name}' is not paused; it is unavailable, and its calls continue by themselves once it answers`;
  if (heldByLimit === null) return `'${name}' is not paused`;
  return `'${name}' is not paused itself; resume its limit '${heldByLimit}' instead`;
}

async function finish(
  sql: Sql,
  before: ServiceView,
  entry: Parameters<typeof appendAudit>[1][number],
): Promise<ServiceView> {
  const after = (await listServices(sql)).find(
    ({ project, target }) => project === before.project && target === before.target,
  );
  await appendAudit(sql, [entry]);
  // A service that a deploy has removed is listed only while it is paused.
  return after ?? { ...before, status: "not-paused", pause: null };
}
