import type { ReplayReport } from "@sagascope/core";
import { plural } from "@sagascope/core/internal/words";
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
    source: text(
      "all open dead letters of this source, oldest first; a dry run checks the first 1,000",
    ),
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
    const { count, refused, isPartial } = await withClient(invocation, (client) =>
      putBackAll(client, source, act),
    );
    const verb = act.dryRun ? `would put back${isPartial ? " at least" : ""}` : "put back";
    const lines = [
      `${verb} ${plural(count, "dead letter")}`,
      ...refused.map(({ id, why }) => `refused ${id}: ${why}`),
    ];
    const none = `no open dead letters have the source '${source}'`;
    const text = count + refused.length === 0 ? none : lines.join("\n");
    output.result({ source, dryRun: act.dryRun, count, refused }, text);
    if (refused.length > 0)
      throw new UsageError(`refused: ${plural(refused.length, "dead letter")} cannot be put back`);
  },
});

interface PutBackTotals {
  readonly count: number;
  readonly refused: readonly { readonly id: string; readonly why: string }[];
  /** Whether a dry run may have left dead letters unchecked. */
  readonly isPartial: boolean;
}

/**
 * Put back all open dead letters of a source. A message that the broker refuses stays open, and any other problem stops
 * the command. Those handled before are already resolved, so it can safely be run again.
 */
async function putBackAll(
  client: OperatorClient,
  source: string,
  act: PutBack,
): Promise<PutBackTotals> {
  const done = new Set<string>();
  const refused = new Map<string, string>();
  for (;;) {
    const limit = PAGE + refused.size;
    const open = await client.listLetters({
      all: false,
      archived: false,
      machineId: source,
      limit,
    });
    if (open.length + done.size === 0) await requireSource(client, source);
    const letters = open.filter(({ id }) => !refused.has(id));
    for (const { id: letterId, project } of letters) {
      if (done.has(letterId))
        throw new UsageError(`a worker still imports '${source}': restart it with 'paused: true'`);
      const { report } = await client.act({ ...act, letterId, project });
      if (report.outcome === "refused") {
        const why = report.refusals.join("; ");
        if (!isAboutMessage(report)) throw new UsageError(`refused at ${letterId}: ${why}`);
        refused.set(letterId, why);
      } else {
        throwUnlessDone(`${act.kind} of ${letterId}`, report);
        done.add(letterId);
      }
    }
    if (act.dryRun || letters.length === 0) {
      const listed = [...refused].map(([id, why]) => ({ id, why }));
      return { count: done.size, refused: listed, isPartial: open.length === limit };
    }
  }
}

/** Whether a refusal concerns only this message, and not its source or queue. */
function isAboutMessage({ checks }: ReplayReport): boolean {
  return checks.every(({ ok, code }) => ok || code === "message" || code === "status");
}

async function requireSource(client: OperatorClient, source: string): Promise<void> {
  const known = await client.listSources();
  if (known.includes(source)) return;
  const hint =
    known.length === 0 ? "no project declares one" : `known sources: ${known.join(", ")}`;
  throw new UsageError(`no dead-letter source is named '${source}'; ${hint}`);
}
