import { awaitedChildOf } from "../../../ports/child-calls.ts";
import { concludeCommand } from "../commit/finish-commands.ts";
import { descendantsOf } from "../lanes/read-state.ts";
import type { MemoryDatabase } from "../memory-database.ts";

const STOPS: ReadonlySet<string> = new Set(["paused", "max_attempts", "unstorable_result"]);

/** See `UpkeepStore.endBlockedCommands`. */
export function endBlockedCommands(db: MemoryDatabase, project: string): void {
  for (const { commandId = "", progress = "null" } of db.openEffects.rows()) {
    const command = db.commands.get(commandId);
    if (command?.project !== project || command.claimedUntilMs !== undefined) continue;
    const child = awaitedChildOf(JSON.parse(progress));
    const members = child ? [child, ...descendantsOf(db, child)] : [];
    const stop = db.letters
      .rows()
      .filter(
        ({ reason, lastSeenAtMs }) => STOPS.has(reason) && lastSeenAtMs > command.requestedAtMs,
      )
      .find((row) =>
        members.some((one) => one.machineId === row.machineId && one.subject === row.subject),
      )
      ?.errors.at(-1);
    if (stop === undefined) continue;
    const error = { name: stop.name, message: stop.message };
    concludeCommand(db, { commandId, outcome: "dead_lettered", error });
  }
}
