import { OperationRefusedError } from "@sagascope/core";
import { InvalidConfigError } from "@sagascope/core/errors";
import {
  diagnoseSubject,
  findInstance,
  findShare,
  openCheckedPool,
  readName,
  type SuggestedRequest,
} from "@sagascope/core/internal";
import { requireOwnSubject } from "@sagascope/core/internal/share";
import {
  type DatabasePassword,
  findLetterView,
  fromPgPool,
  requestCommand,
  type SqlPool,
} from "@sagascope/core/postgres";
import { requirePostgresUrl } from "../../postgres-url.ts";
import { requestOf, toRepairAction } from "./action-request.ts";
import { awaitRepair } from "./await-repair.ts";
import type {
  ActionOptions,
  Operator,
  OperatorDiagnosis,
  RepairAction,
  RepairOutcome,
} from "./operator.ts";

const DEFAULT_TIMEOUT_MS = 30_000;
/** A dry run is stored with an actor, but is not audited. */
const DRY_RUN = { dryRun: true, actor: "application" };

/**
 * An {@link Operator} with its own connections, which it opens when it first needs them. Like the CLI on a database, it is
 * not limited by the console's roles.
 *
 * @throws {InvalidConfigError} if `databaseUrl` is not a PostgreSQL URL
 */
export function createOperator(options: {
  /** The `pg` connection URL of the workers' database. Required. */
  readonly databaseUrl: string | undefined;
  /** The database's password, or a function that returns it for each new connection. */
  readonly password?: DatabasePassword | undefined;
}): Operator {
  const databaseUrl = requirePostgresUrl("databaseUrl", options?.databaseUrl);
  const pool = openCheckedPool(databaseUrl, {
    max: 2,
    name: "sagascope-operator",
    password: options.password,
  });
  const sql = fromPgPool(pool);
  let closing: Promise<void> | undefined;
  return {
    diagnose: (subject, given) => diagnose(sql, subject, given?.machineId),
    async dryRun(action, given = {}) {
      const { status, ...outcome } = await run(sql, action, given, DRY_RUN);
      return { status: status === "succeeded" ? "allowed" : status, ...outcome };
    },
    async apply(action, given) {
      const actor = readName("apply", "actor", given?.actor);
      const { reason } = given;
      if (typeof reason !== "string" || reason.trim() === "")
        throw new OperationRefusedError("apply: a reason is required");
      return run(sql, action, given, { dryRun: false, actor, reason });
    },
    close: () => (closing ??= pool.end()),
  };
}

async function diagnose(
  sql: SqlPool,
  subject: string,
  machineId: string | undefined,
): Promise<OperatorDiagnosis | undefined> {
  const { diagnosis, choices } = await diagnoseSubject(
    sql,
    readName("diagnose", "subject", subject),
    {
      machineId: machineId === undefined ? undefined : readName("diagnose", "machineId", machineId),
    },
  );
  if (diagnosis === undefined) {
    requireOwnSubject(await findShare(sql), subject);
    return undefined;
  }
  const { status, summary, inEffect, inEffectCount } = diagnosis;
  const causes = diagnosis.causes.map((cause) => ({
    text: cause.text,
    machineId: cause.machineId,
    subject: cause.subject,
    letterId: cause.letterId,
    path: cause.path,
    actions: cause.actions.map(toRepairAction),
  }));
  return {
    status,
    summary,
    causes,
    inEffect,
    inEffectCount,
    ...(choices && {
      choices: choices.map((one) => ({
        machineId: one.machineId,
        status: one.diagnosis.status,
        summary: one.diagnosis.summary,
      })),
    }),
  };
}

async function run(
  sql: SqlPool,
  action: RepairAction,
  options: ActionOptions,
  consent: { readonly dryRun: boolean; readonly actor: string; readonly reason?: string },
): Promise<RepairOutcome> {
  const { timeoutMs = DEFAULT_TIMEOUT_MS } = options;
  if (typeof timeoutMs !== "number" || !(timeoutMs >= 0))
    throw new InvalidConfigError("timeoutMs", `must be a number of at least 0, got ${timeoutMs}`);
  const request = requestOf(action, options);
  const project = await findProject(sql, request);
  if (project === undefined) {
    const what = request.kind === "instance" ? "instance" : "dead letter";
    return { status: "refused", detail: `the action's ${what} is not in this database` };
  }
  const id = await requestCommand(sql, { ...request, ...consent, project });
  return awaitRepair(sql, id, timeoutMs);
}

async function findProject(sql: SqlPool, request: SuggestedRequest): Promise<string | undefined> {
  const found =
    request.kind === "instance"
      ? await findInstance(sql, request.target.machineId, request.target.subject)
      : await findLetterView(sql, request.target.letterId);
  return found?.project;
}
