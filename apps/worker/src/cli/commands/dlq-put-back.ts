import { plural } from "../../services/plural.ts";
import { argumentsOf, textOf } from "../arguments.ts";
import { ACT_HELP, ACT_OPTIONS, readConsent, throwUnlessDone, waitMsOf } from "../ask-worker.ts";
import type { Command } from "../command.ts";
import type { LetterAct, OperatorDoor } from "../door/operator-door.ts";
import { DOOR_HELP, DOOR_OPTIONS, withDoor } from "../door/with-door.ts";
import { UsageError } from "../errors.ts";
import { reportText } from "../report-text.ts";

const PAGE = 1_000;

type PutBack = Omit<LetterAct, "letterId">;

/** `sagascope dlq put-back` */
export const dlqPutBack: Command = {
  summary: "Return imported dead letters to the queue they came from. Pause their source first.",
  usage: "(ID | --source NAME) [--no-dry-run --yes --reason TEXT] [--force] [--wait 30s]",
  options: {
    ...DOOR_OPTIONS,
    ...ACT_OPTIONS,
    source: { type: "string" },
    force: { type: "boolean" },
  },
  help: {
    ...DOOR_HELP,
    ...ACT_HELP,
    source: "all open dead letters of this source, oldest first; a dry run checks the first",
    force: "put back a dead letter that is already resolved",
  },
  run: async (invocation) => {
    const { options, positionals, output } = invocation;
    const source = textOf(options, "source");
    const act: PutBack = {
      kind: "put-back",
      ...readConsent(options),
      force: options.force === true,
      timeoutMs: waitMsOf(options),
    };
    if (source === undefined) {
      const { ID: letterId } = argumentsOf(positionals, ["ID"]);
      const report = await withDoor(invocation, (door) => door.act({ ...act, letterId }));
      output.result(report, reportText(act.kind, report));
      return throwUnlessDone(act.kind, report);
    }
    argumentsOf(positionals, []);
    const count = await withDoor(invocation, (door) => putBackAll(door, source, act));
    const text = act.dryRun
      ? `would put back ${count === PAGE ? "at least " : ""}${plural(count, "dead letter")}`
      : `put back ${plural(count, "dead letter")}`;
    const none = `no open dead letters have the source '${source}'`;
    output.result({ source, dryRun: act.dryRun, count }, count === 0 ? none : text);
  },
};

/** Stops at the first that is refused. Those before it are resolved, so the command can be run again. */
async function putBackAll(door: OperatorDoor, source: string, act: PutBack): Promise<number> {
  const filter = { all: false, archived: false, machineId: source, limit: PAGE };
  const done = new Set<string>();
  for (;;) {
    const letters = await door.listLetters(filter);
    if (letters.length + done.size === 0) await requireSource(door, source);
    for (const { id: letterId } of act.dryRun ? letters.slice(0, 1) : letters) {
      if (done.has(letterId))
        throw new UsageError(`a worker still imports '${source}': restart it with 'paused: true'`);
      throwUnlessDone(act.kind, await door.act({ ...act, letterId }));
      done.add(letterId);
    }
    if (act.dryRun) return letters.length;
    if (letters.length === 0) return done.size;
  }
}

async function requireSource(door: OperatorDoor, source: string): Promise<void> {
  const known = await door.listSources();
  if (known.includes(source)) return;
  const hint =
    known.length === 0 ? "no project declares one" : `known sources: ${known.join(", ")}`;
  throw new UsageError(`no dead-letter source is named '${source}'; ${hint}`);
}
