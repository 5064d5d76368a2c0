import type { Logger } from "../../kernel/logger.ts";
import { runCommand } from "../../operations/commands/run-command.ts";
import { VERIFY_COMMAND } from "../../operations/deploy/answer-verify.ts";
import type { OperationDependencies } from "../../operations/operation-dependencies.ts";
import type { LaneName, Work } from "../../planner/work/work.ts";
import type { CommandStore } from "../../ports/engine-store.ts";
import type { CommandRecord } from "../../ports/records.ts";

const COMMANDS_MAX = 100;

export interface CommandPollerDependencies extends OperationDependencies {
  readonly logger: Logger;
  /** The shards that this worker leases. */
  readonly heldShards: () => readonly number[];
  readonly dispatcher: { add(work: Extract<Work, { readonly kind: "command" }>): void };
  /** Called when a service call may be ready to claim. */
  readonly onEffects: () => void;
  /** Called after a command that did not need a lane has run. */
  readonly onAnswered?: (command: CommandRecord) => void;
}

/**
 * Claims and runs operator commands. Dry runs are answered immediately, and real commands go through their subject's
 * lane.
 */
export interface CommandPoller {
  poll(): Promise<void>;
  /** Poll now. If a poll is in flight, another follows it. */
  wake(): void;
  /** Run commands that are already claimed for this worker. */
  run(claimed: readonly CommandRecord[]): void;
}

export function createCommandPoller(deps: CommandPollerDependencies): CommandPoller {
  let polling = false;
  let again = false;

  const poll = async (): Promise<void> => {
    if (polling) {
      again = true;
      return;
    }
    polling = true;
    try {
      do {
        again = false;
        const shards = deps.heldShards();
        if (shards.length === 0) return;
        const claimed = await deps.commands.claimCommands(shards, COMMANDS_MAX);
        await performAll(deps, claimed);
        again ||= claimed.length === COMMANDS_MAX;
      } while (again);
    } finally {
      polling = false;
    }
  };

  return {
    poll,
    run: (claimed) => void performAll(deps, claimed),
    wake: () => {
      poll().catch((error: unknown) => deps.logger.warn("commands could not be read", { error }));
    },
  };
}

/**
 * Run commands in order, except that a replay job's commands run concurrently, so that they can share SQL statements.
 * This is safe because a job issues only one command at a time per subject.
 */
async function performAll(
  deps: CommandPollerDependencies,
  commands: readonly CommandRecord[],
): Promise<void> {
  const ofJobs: Promise<void>[] = [];
  for (const command of commands) {
    // Do not await a verify command: it may take seconds, and would delay operators' commands.
    if (command.kind === VERIFY_COMMAND) void perform(deps, command);
    else if (command.parameters.jobId !== undefined) ofJobs.push(perform(deps, command));
    else {
      await Promise.all(ofJobs.splice(0));
      await perform(deps, command);
    }
  }
  await Promise.all(ofJobs);
}

async function perform(deps: CommandPollerDependencies, command: CommandRecord): Promise<void> {
  try {
    const lane = command.dryRun ? undefined : await laneOf(deps, command);
    if (lane === undefined) {
      await runCommand(deps, command);
      deps.onAnswered?.(command);
      return;
    }
    deps.dispatcher.add({ kind: "command", command, lane });
    deps.onEffects();
  } catch (error) {
    // The command stays claimed. When its lease expires, a worker that can reach the store claims it again.
    deps.logger.warn("a command could not be performed", { commandId: command.id, error });
  }
}

/**
 * The lane that orders a command, or undefined if it needs none. A resolution needs one too: beside a replay of the same
 * dead letter, both would pass their checks.
 */
async function laneOf(
  { commands }: CommandPollerDependencies,
  { target, lane }: CommandRecord,
): Promise<LaneName | undefined> {
  const { machineId, subject, letterId } = target;
  if (machineId !== undefined && subject !== undefined) return { machineId, subject };
  if (letterId === undefined) return undefined;
  const found = lane ?? (await findLane(commands, letterId));
  // Dead letters without a subject are unordered, so each gets its own lane.
  return found?.subject === "" ? { ...found, subject: letterId } : found;
}

async function findLane(commands: CommandStore, letterId: string): Promise<LaneName | undefined> {
  const letter = await commands.findLetter(letterId);
  return letter && { machineId: letter.machineId ?? letter.consumer, subject: letter.subject };
}
