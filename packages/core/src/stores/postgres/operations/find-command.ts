import { sleep } from "../../../kernel/wait.ts";
import type { CommandReport } from "../../../operations/instances/instance-report.ts";
import type { CommandTarget } from "../../../ports/records.ts";
import { maskTexts } from "../dead-letters/mask-texts.ts";
import type { Sql } from "../sql.ts";

const FIND_COMMAND = `
  SELECT id, project, kind, target, dry_run AS "dryRun", force, reason, actor, status, requested_at AS "requestedAt",
         finished_at AS "finishedAt", result
  FROM sagascope.operator_command WHERE id = $1`;

/** An operator's command and its progress. */
export interface CommandView {
  readonly id: string;
  readonly project: string;
  readonly kind: string;
  readonly target: CommandTarget;
  readonly dryRun: boolean;
  readonly force: boolean;
  readonly reason: string | null;
  readonly actor: string;
  readonly status: "waiting" | "running" | "done" | "refused" | "failed";
  readonly requestedAt: Date;
  readonly finishedAt: Date | null;
  readonly result: CommandReport | null;
}

/** An operator's command by id, if it exists. */
export async function findCommand(sql: Sql, id: string): Promise<CommandView | undefined> {
  const [stored] = await sql.query<CommandView>("find command", FIND_COMMAND, [id]);
  return stored && withMaskedError(sql, stored);
}

async function withMaskedError(sql: Sql, command: CommandView): Promise<CommandView> {
  const { result } = command;
  if (!result?.error) return command;
  const [error] = await maskTexts(sql, [result.error], "name", "message");
  return { ...command, result: { ...result, error } };
}

const FIRST_WAIT_MS = 15;
const LONGEST_WAIT_MS = 250;

/**
 * Wait for a command to finish, polling with exponential backoff.
 *
 * @returns the command when it finishes or the timeout expires; check its `status`
 */
export async function awaitCommand(
  sql: Sql,
  id: string,
  { timeoutMs }: { readonly timeoutMs: number },
): Promise<CommandView | undefined> {
  const deadline = performance.now() + timeoutMs;
  for (let waitMs = FIRST_WAIT_MS; ; waitMs = Math.min(LONGEST_WAIT_MS, waitMs * 2)) {
    const command = await findCommand(sql, id);
    const open = command?.status === "waiting" || command?.status === "running";
    if (!open || performance.now() + waitMs > deadline) return command;
    await sleep(waitMs);
  }
}
