import { SagascopeError } from "@sagascope/core/errors";
import type { Finding, MachineVerification, Severity } from "@sagascope/core/internal";
import { plural } from "../../services/plural.ts";
import { locateProject } from "../../services/up/locate-project.ts";
import { wholeNumberOf } from "../arguments.ts";
import { defineCommand } from "../command.ts";
import { CommandFailedError, UsageError } from "../errors.ts";
import { choice, flag, PROJECT_FILE, parsed } from "../options.ts";

const THRESHOLDS = ["silent", "warning", "dead-letter"] as const;

const LEGEND: Readonly<Record<Severity, string>> = {
  silent: "[silent]: in production, no dead letter would report it",
  warning: "[warning]: no dead letter would report it, but it is often intended",
  dead_letter: "[dead letter]: a dead letter would report it to an operator",
};

export const verify = defineCommand({
  summary:
    "Explore every failure path of the project's machines, without a database or a service call. Exits with 1 if a finding is silent or a search was bounded.",
  usage:
    "[MACHINE...] [--project FILE] [--fail-on SEVERITY] [--paths] [--states-max N] [--allow-bounded]",
  arguments: "any",
  options: {
    project: PROJECT_FILE,
    "fail-on": choice(
      "the least severe finding that fails: silent (default), warning or dead-letter",
      THRESHOLDS,
    ),
    paths: flag("print the path of every finding, not only of those that fail"),
    "states-max": parsed(
      "stop the search of a machine after this many states (default 20,000)",
      wholeNumberOf,
    ),
    "allow-bounded": flag("do not fail because a search was bounded"),
  },
  run: async ({ options, positionals, env, cwd, output, signal }) => {
    const { "fail-on": threshold = "silent", "states-max": statesMax } = options;
    const failOn = threshold.replace("-", "_") as Severity;

    const file = locateProject({ named: options.project ?? env.project, cwd });
    const { isFailing, runInSlices, verificationLines, verifyMachines } = await import(
      "@sagascope/core/internal"
    );
    const { checkProject } = await import("../../services/worker/check-project.ts");
    const project = await checkProject(file);
    if (project.machines.length === 0)
      throw new UsageError(`project '${project.name}' has no machines to verify`);

    const named = positionals.length === 0 ? undefined : positionals;
    const work = verifyMachines(project, { machines: named, statesMax });
    const machines = await runInSlices(work, { signal }).catch((error: unknown) => {
      // Turn a misspelled machine or setting into a usage error (exit code 2), so that CI can distinguish it from a
      // finding.
      const isInvalid = error instanceof SagascopeError && error.fault === "caller";
      throw isInvalid ? new UsageError(error.message, { cause: error }) : error;
    });
    const fails = (finding: Finding) => isFailing(finding, failOn);
    const failing = machines.flatMap(({ findings }) => findings.filter(fails)).length;
    const bounded = machines.filter(({ bounds }) => bounds.length > 0);
    const problems = [
      ...(failing === 0 ? [] : [`${plural(failing, "finding")} to fix or accept`]),
      ...(options["allow-bounded"] ? [] : bounded.map(boundedText)),
    ];
    const hasDetails = (finding: Finding) => options.paths || fails(finding);
    output.result(
      {
        project: project.name,
        passed: problems.length === 0,
        complete: bounded.length === 0,
        machines,
      },
      [
        ...machines.map((one) => verificationLines(one, hasDetails).join("\n")),
        ...legendOf(machines),
        summaryOf(machines),
      ].join("\n\n"),
    );
    if (problems.length > 0) throw new CommandFailedError(problems.join("; "));
  },
});

function boundedText({ machine }: MachineVerification): string {
  return `the search of '${machine}' was bounded and may have missed findings`;
}

function legendOf(machines: readonly MachineVerification[]): readonly string[] {
  const open = machines.flatMap((one) => one.findings).filter((one) => one.accepted === undefined);
  const lines = Object.entries(LEGEND)
    .filter(([severity]) => open.some((one) => one.severity === severity))
    .map(([, line]) => line);
  return lines.length === 0 ? [] : [lines.join("\n")];
}

function summaryOf(machines: readonly MachineVerification[]): string {
  const findings = machines.flatMap((one) => one.findings);
  const open = findings.filter(({ accepted }) => accepted === undefined);
  const count = (severity: Severity) => open.filter((one) => one.severity === severity).length;
  const accepted = findings.length - open.length;
  return [
    `${count("silent")} silent`,
    plural(count("warning"), "warning"),
    `${count("dead_letter")} ending in a dead letter`,
    ...(accepted === 0 ? [] : [`${accepted} accepted`]),
  ].join(", ");
}
