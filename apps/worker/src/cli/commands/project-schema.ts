import { currentActor } from "../actor.ts";
import { REASON, requireReason } from "../ask-worker.ts";
import { defineCommand } from "../command.ts";
import { NotFoundError } from "../errors.ts";
import { withDatabase } from "../open-database.ts";
import { flag } from "../options.ts";

export const projectSetSchema = defineCommand({
  summary:
    "Make this command's ?schema= or search_path the one that a project's workers and clients must have.",
  usage: "PROJECT [--reason TEXT --yes]",
  arguments: ["PROJECT"],
  options: { reason: REASON, yes: flag("confirm (default: dry run)") },
  run: async (invocation) => {
    const { changeProjectSchema } = await import("@sagascope/core/internal");
    const { options, args, output } = invocation;
    const { PROJECT: project } = args;
    const dryRun = !options.yes;
    const reason = dryRun ? "" : requireReason(options);
    const change = await withDatabase(invocation, (sql) =>
      changeProjectSchema(sql, { project, dryRun, reason, actor: currentActor() }),
    );
    if (change === undefined) {
      throw new NotFoundError(
        `no schema is recorded for project '${project}'; its next worker records one`,
      );
    }
    const { from, to } = change;
    output.result(
      { project, dryRun, from, to },
      from === to
        ? `project '${project}' already has schema '${to}'`
        : `${dryRun ? "WOULD change" : "changed"} the schema of project '${project}' from '${from}' to '${to}'`,
    );
    if (from === to) return;
    output.note(
      `Workers with schema '${to}' take over all of the project's instances. Running workers with '${from}' continue until you stop them.`,
    );
  },
});
