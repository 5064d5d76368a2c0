import type { VersionVerdict } from "@sagascope/core/internal";
import { plural } from "../../services/plural.ts";
import { locateProject } from "../../services/up/locate-project.ts";
import { argumentsOf, textOf } from "../arguments.ts";
import type { Command } from "../command.ts";
import { CommandFailedError } from "../errors.ts";
import { tableText } from "../table-text.ts";

/** `sagascope project check` */
export const projectCheck: Command = {
  summary:
    "Before a deploy, count the running instances that this code could not continue, by chart version.",
  usage: "[--project FILE]",
  options: { project: { type: "string" } },
  help: { project: "the project file (SAGASCOPE_PROJECT, or sagascope.config.ts)" },
  run: async (invocation) => {
    const { options, positionals, env, cwd, output } = invocation;
    argumentsOf(positionals, []);
    const file = locateProject({ named: textOf(options, "project") ?? env.project, cwd });
    const { checkDeploy, listVersionsInUse, projectWarningsOf } = await import(
      "@sagascope/core/internal"
    );
    const { checkProject } = await import("../../services/worker/check-project.ts");
    const { withDatabase } = await import("../open-database.ts");
    const project = await checkProject(file);
    for (const warning of projectWarningsOf(project)) output.note(`sagascope: warning: ${warning}`);
    const inUse = await withDatabase(invocation, (sql) => listVersionsInUse(sql, project.name));
    const versions = checkDeploy(project, inUse);
    const held = versions.filter(({ problem }) => problem !== undefined);
    const count = held.reduce((sum, { instances }) => sum + instances, 0);
    output.result(
      { project: project.name, held: count, versions },
      verdictsText(project.name, versions),
    );
    for (const { problem, instances, examples } of held) {
      output.note(`${examples.join(", ")}${instances > examples.length ? ", …" : ""}: ${problem}`);
    }
    if (count === 0) return;
    throw new CommandFailedError(
      `this code could not continue ${plural(count, "running instance")}`,
    );
  },
};

function verdictsText(project: string, versions: readonly VersionVerdict[]): string {
  return tableText(
    ["MACHINE", "VERSION", "CHART", "INSTANCES", "AFTER THE DEPLOY"],
    versions.map(({ machineId, version, chartId, instances, problem }) => [
      ...[machineId, version, String(chartId), String(instances)],
      problem === undefined ? "continue" : "held",
    ]),
    `project '${project}' has no running instances`,
  );
}
