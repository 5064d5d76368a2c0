import type { VersionVerdict, WorkerRelease } from "@sagascope/core/internal";
import { plural } from "@sagascope/core/internal/words";
import { locateProject } from "../../services/up/locate-project.ts";
import { defineCommand } from "../command.ts";
import { CommandFailedError, HistoryDiffersError } from "../errors.ts";
import { withDatabase } from "../open-database.ts";
import { PROJECT_FILE } from "../options.ts";
import { PREVIEW_OPTIONS, previewRequestOf } from "../preview-options.ts";
import { tableText } from "../table-text.ts";

export const projectCheck = defineCommand({
  summary:
    "Before a deploy, count the running instances that this code could not continue or may not be meant for, and the ended sagas that it could not finish compensating. Also name removed sources that have open dead letters, and the intakes, relays, sources and feeds that a worker would refuse.",
  usage: "[--project FILE] [--history AGE [--save]] [--dead-letters]",
  options: { project: PROJECT_FILE, ...PREVIEW_OPTIONS },
  run: async (invocation) => {
    const { options, env, cwd, output } = invocation;
    const request = previewRequestOf(options);
    const file = locateProject({ named: options.project ?? env.project, cwd });
    const {
      checkDeploy,
      collectMistakes,
      findMissingFeedStarts,
      findSchemaRefusal,
      findShare,
      listOpenImports,
      listSubscriptions,
      listTopicUses,
      listVersionsInUse,
      listVersionsToCompensate,
      listWorkerReleases,
      nextOccurrences,
      projectWarningsOf,
      sharedTopicWarningsOf,
      undeclaredSourcesOf,
      withSampledInstances,
    } = await import("@sagascope/core/internal");
    const { checkProject, describeLoadError } = await import(
      "../../services/worker/check-project.ts"
    );
    const { findInputRefusals } = await import("../../services/doctor/find-refusals.ts");
    const { findImplicitDrains } = await import("../../services/worker/announce-drains.ts");
    const { previewDeploy } = await import("../preview-deploy.ts");
    const errors: Error[] = [];
    const project = await collectMistakes(errors, () => checkProject(file)).finally(() => {
      for (const error of errors) output.note(`sagascope: error: ${describeLoadError(error)}`);
    });
    const mistakes = errors.map(describeLoadError);
    for (const warning of projectWarningsOf(project)) output.note(`sagascope: warning: ${warning}`);
    const { inUse, ended, deployed, topicUses, imports, releases, preview, share, feeds, schema } =
      await withDatabase(invocation, async (sql) => ({
        inUse: await withSampledInstances(sql, await listVersionsInUse(sql, project.name)),
        ended: await listVersionsToCompensate(sql, project.name),
        deployed: await listSubscriptions(sql, project.name),
        topicUses: await listTopicUses(sql, project),
        imports: await listOpenImports(sql, project.name),
        releases: await listWorkerReleases(sql, project.name),
        share: await findShare(sql),
        feeds: await findMissingFeedStarts(sql, project),
        schema: await findSchemaRefusal(sql, project.name),
        preview:
          request && mistakes.length === 0
            ? await previewDeploy(invocation, sql, project, request)
            : undefined,
      }));
    for (const warning of sharedTopicWarningsOf(project, topicUses))
      output.note(`sagascope: warning: ${warning}`);
    const undeclared = undeclaredSourcesOf(project, imports);
    for (const { name, found, advice } of undeclared)
      output.note(`sagascope: warning: dead-letter source '${name}' ${found}; ${advice}`);
    for (const { warning } of releases) if (warning) output.note(`sagascope: warning: ${warning}`);
    const inputs = await findInputRefusals(project, share);
    for (const text of inputs.unchecked) output.note(`sagascope: warning: ${text}`);
    const drains = env.databaseUrl === undefined ? await findImplicitDrains(project) : [];
    const refusals = [
      ...inputs.refusals,
      ...[...(schema ? [schema] : []), ...feeds, ...drains].map(({ message }) => message),
    ];
    const sources = undeclared.map(({ name, open }) => ({ name, open }));
    const schedules = (project.schedules ?? []).map((schedule) => ({
      name: schedule.name,
      next: nextOccurrences(schedule, new Date()),
    }));
    const versions = checkDeploy(project, inUse, deployed);
    const uncompensated = checkDeploy(project, ended, deployed);
    const countWith = (objection: "problem" | "risk") =>
      versions.reduce((sum, one) => sum + (one[objection] === undefined ? 0 : one.instances), 0);
    const count = countWith("problem");
    const atRisk = countWith("risk");
    output.result(
      {
        project: project.name,
        held: count,
        ...(atRisk > 0 && { atRisk }),
        versions,
        ...(uncompensated.length > 0 && { uncompensated }),
        ...(sources.length > 0 && { undeclaredSources: sources }),
        ...(mistakes.length > 0 && { mistakes }),
        ...(refusals.length > 0 && { refusals }),
        ...(schedules.length > 0 && { schedules }),
        ...(releases.length > 0 && { workerReleases: releases }),
        ...preview?.json,
      },
      [
        verdictsText(project.name, versions),
        ...(uncompensated.length > 0 ? [uncompensatedText(uncompensated)] : []),
        ...schedules.map(
          ({ name, next }) => `schedule '${name}' next occurs at ${next.join(", ")}`,
        ),
        ...(releases.length > 0 ? [releasesText(releases)] : []),
        ...(preview ? [preview.text] : []),
      ].join("\n\n"),
    );
    for (const verdict of versions) {
      const { problem, risk = problem, warning, unchecked } = verdict;
      const subjects = subjectsOf(verdict);
      for (const text of [warning, unchecked])
        if (text !== undefined) output.note(`sagascope: warning: ${subjects}: ${text}`);
      if (risk !== undefined) output.note(`${subjects}: ${risk}`);
    }
    const unsafe = uncompensated.filter(({ problem, risk }) => (problem ?? risk) !== undefined);
    for (const one of unsafe) output.note(`${subjectsOf(one)}: ${one.problem ?? one.risk}`);
    if (mistakes.length > 0) {
      for (const refusal of refusals) output.note(`sagascope: error: ${refusal}`);
      throw new CommandFailedError("a worker would refuse to start: correct the errors above");
    }
    if (refusals.length > 0)
      throw new CommandFailedError(`a worker would refuse to start: ${refusals.join("; ")}`);
    const stranded = unsafe.reduce((sum, { instances }) => sum + instances, 0);
    if (count === 0 && stranded > 0) {
      throw new CommandFailedError(
        `this code could not safely finish compensating ${plural(stranded, "ended saga")}: first handle the dead letters, let any parent sagas finish and let any undoWithinMs pass, or list the old definition under 'previous'`,
      );
    }
    if (count === 0 && atRisk > 0) {
      throw new CommandFailedError(
        `${plural(atRisk, "running instance")} would run code that may not be meant for ${atRisk === 1 ? "it" : "them"}, or miss a message`,
      );
    }
    const affected = preview?.json.history?.affected ?? 0;
    if (count === 0 && affected > 0)
      throw new HistoryDiffersError(
        `${plural(affected, "instance")} would behave differently with this code`,
      );
    if (count === 0) return;
    throw new CommandFailedError(
      `this code could not continue ${plural(count, "running instance")}`,
    );
  },
});

function subjectsOf({ examples, instances }: VersionVerdict): string {
  return `${examples.join(", ")}${instances > examples.length ? ", …" : ""}`;
}

function releasesText(releases: readonly WorkerRelease[]): string {
  const listed = releases.map(
    ({ release, workers }) => `${release} (${plural(workers, "worker")})`,
  );
  return `live workers run Sagascope ${listed.join(", ")}`;
}

function uncompensatedText(versions: readonly VersionVerdict[]): string {
  return tableText(
    ["MACHINE", "VERSION", "CHART", "ENDED, NOT COMPENSATED", "AFTER THE DEPLOY"],
    versions.map(({ machineId, version, chartId, instances, problem, risk }) => [
      ...[machineId, version, String(chartId), String(instances)],
      problem ? "cannot be compensated" : risk ? "at risk" : "can be compensated",
    ]),
    "",
  );
}

function outcomeOf({ problem, risk, unchecked, warning }: Partial<VersionVerdict>): string {
  if (problem !== undefined) return "held";
  if (risk !== undefined) return "at risk";
  if (unchecked !== undefined) return "cannot be checked";
  return warning === undefined ? "continue" : "see the warning";
}

function verdictsText(project: string, versions: readonly VersionVerdict[]): string {
  return tableText(
    ["MACHINE", "VERSION", "CHART", "INSTANCES", "AFTER THE DEPLOY"],
    versions.map(({ machineId, version, chartId, instances, ...objections }) => [
      ...[machineId, version, String(chartId), String(instances)],
      outcomeOf(objections),
    ]),
    `project '${project}' has no running instances`,
  );
}
