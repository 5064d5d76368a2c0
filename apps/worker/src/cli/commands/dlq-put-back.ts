import { plural } from "../../services/plural.ts";
import { argumentsOf } from "../arguments.ts";
import { ACT_OPTIONS, readConsent, throwUnlessDone } from "../ask-worker.ts";
import type { LetterAct, OperatorClient } from "../client/operator-client.ts";
import { CLIENT_OPTIONS, withClient } from "../client/with-client.ts";
import { defineCommand } from "../command.ts";
import { UsageError } from "../errors.ts";
import { flag, text } from "../options.ts";
import { reportText } from "../report-text.ts";
import { getLetter } from "./dlq.ts";

const PAGE = 1_000;

type PutBack = Omit<LetterAct, "letterId" | "project">;

export const dlqPutBack = defineCommand({
  summary: "Return imported dead letters to the queue they came from. Pause their source first.",
  usage: "(ID | --source NAME) [--no-dry-run --yes --reason TEXT] [--force] [--wait 30s]",
  arguments: "any",
  options: {
    ...CLIENT_OPTIONS,
    ...ACT_OPTIONS,
    source: text("all open dead letters of this source, oldest first; a dry run checks the first"),
    force: flag("put back a dead letter that is already resolved"),
  },
  run: async (invocation) => {
    const { options, positionals, output } = invocation;
    const { source } = options;
    const act: PutBack = {
      kind: "put-back",
      ...readConsent(options),
      force: options.force,
      timeoutMs: options.wait,
    };
    if (source === undefined) {
      const { ID: letterId } = argumentsOf(positionals, ["ID"]);
      const { report } = await withClient(invocation, async (client) => {
        const { project } = await getLetter(client, letterId);
        return client.act({ ...act, letterId, project });
      });
      output.result(report, reportText(act.kind, report));
      return throwUnlessDone(act.kind, report);
    }
    argumentsOf(positionals, []);
    const count = await withClient(invocation, (client) => putBackAll(client, source, act));
    const text = act.dryRun
      ? `would put back ${count === PAGE ? "at least " : ""}${plural(count, "dead letter")}`
      : `put back ${plural(count, "dead letter")}`;
    const none = `no open dead letters have the source '${source}'`;
    output.result({ source, dryRun: act.dryRun, count }, count === 0 ? none : text);
  },
});

/**
 * Put back all open dead letters of a source, stopping at the first refusal. Those handled before the refusal are
 * already resolved, so the command can safely be run again.
 */
async function putBackAll(client: OperatorClient, source: string, act: PutBack): Promise<number> {
  const filter = { all: false, archived: false, machineId: source, limit: PAGE };
  const done = new Set<string>();
  for (;;) {
    const letters = await client.listLetters(filter);
    if (letters.length + done.size === 0) await requireSource(client, source);
    for (const { id: letterId, project } of act.dryRun ? letters.slice(0, 1) : letters) {
      if (done.has(letterId))
        throw new UsageError(`a worker still imports '${source}': restart it with 'paused: true'`);
      throwUnlessDone(act.kind, (await client.act({ ...act, letterId, project })).report);
      done.add(letterId);
    }
    if (act.dryRun) return letters.length;
    if (letters.length === 0) return done.size;
  }
}

async function requireSource(client: OperatorClient, source: string): Promise<void> {
  const known = await client.listSources();
  if (known.includes(source)) return;
  const hint =
    known.length === 0 ? "no project declares one" : `known sources: ${known.join(", ")}`;
  throw new UsageError(`no dead-letter source is named '${source}'; ${hint}`);
}
