import type { StepCommit } from "../../../ports/step-commit.ts";

/** Maximum names per list, which keeps the payload well below NOTIFY's limit of 8,000 bytes. */
const NAMES_MAX = 60;
const BYTES_MAX = 7_000;
const MUCH_CHANGED = JSON.stringify({ more: 1, d: 1, a: 1 });

/** Summarizes what commits changed, so that console views know what to reload. Best effort: polling is the fallback. */
export interface ChangeNotification {
  /** Record what a commit changed. Retains only a bounded number of names, not the commit itself. */
  add(commit: StepCommit): void;
  isEmpty(): boolean;
  /** The NOTIFY payload. */
  text(): string;
}

export function createChangeNotification(): ChangeNotification {
  const names = { i: new Set<string>(), e: new Set<string>(), c: new Set<string>() }; // i: instances, e: conversations, c: commands
  const flags: { d?: 1; a?: 1; more?: 1 } = {}; // d: dead letters, a: audit log, more: names were omitted

  const note = (among: Set<string>, name: string): void => {
    if (among.size < NAMES_MAX) among.add(name);
    else if (flags.more === undefined && !among.has(name)) flags.more = 1;
  };

  return {
    add({ machineId, subject, instance, settlements, deadLetters, audit }) {
      if (instance !== undefined) {
        note(names.i, `${machineId}/${subject}`);
        note(names.e, instance.correlationId);
      }
      for (const settlement of settlements) {
        if ("commandId" in settlement) note(names.c, settlement.commandId);
        const { kind } = settlement;
        if (kind === "effect-parked" && settlement.isNews) note(names.i, `${machineId}/${subject}`);
        if (kind === "entries-recorded")
          note(names.i, `${settlement.machineId}/${settlement.subject}`);
        if ("letterId" in settlement || "resolution" in settlement) flags.d = 1;
      }
      if (deadLetters.length > 0) flags.d = 1;
      if (audit.length > 0) flags.a = 1;
    },
    isEmpty: () => names.i.size + names.c.size + Object.keys(flags).length === 0,
    text() {
      const listOf = (set: Set<string>) => (set.size === 0 ? undefined : [...set]);
      const text = JSON.stringify({
        i: listOf(names.i),
        e: listOf(names.e),
        c: listOf(names.c),
        ...flags,
      });
      return Buffer.byteLength(text) <= BYTES_MAX ? text : MUCH_CHANGED;
    },
  };
}
