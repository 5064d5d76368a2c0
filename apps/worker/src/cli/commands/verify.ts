import type { Project } from "@sagascope/core";
import { SagascopeError } from "@sagascope/core/errors";
import type { Finding, MachineVerification, Severity } from "@sagascope/core/internal";
import { plural } from "@sagascope/core/internal/words";
import { locateProject } from "../../services/up/locate-project.ts";
import { wholeNumberOf } from "../arguments.ts";
import { defineCommand, type Output } from "../command.ts";
import { CommandFailedError, UsageError } from "../errors.ts";
import { choice, flag, PROJECT_FILE, parsed } from "../options.ts";

const THRESHOLDS = ["silent", "warning", "dead-letter"] as const;

const PROGRESS_INTERVAL_MS = 3_000;

const LEGEND: Readonly<Record<Severity, string>> = {
  silent: "[silent]: in production, no dead letter would report it",
  warning:
    "[warning]: no dead letter would report it, but it is often intended; --paths shows its path and fix",
  dead_letter: "[dead letter]: a dead letter would report it to an operator",
};

export const verify = defineCommand({
  summary:
    "Explore every failure path of the project's machines, without a database or a service call. It is a gate for sagas, and a review aid for other machines. Exits with 1 if a finding is silent or a search was bounded.",
  usage:
    "[MACHINE...] [--project FILE] [--fail-on SEVERITY] [--all] [--paths] [--states-max N] [--allow-bounded]",
  arguments: "any",
  options: {
    project: PROJECT_FILE,
    "fail-on": choice(
      "the least severe finding that fails: silent (default), warning or dead-letter",
      THRESHOLDS,
    ),
    all: flag("also list the findings that end in a dead letter"),
    paths: flag("print the path and fix of every finding, not only of those that fail"),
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
    const { onProgress, onPause } = progressPrinter(output);
    const work = verifyMachines(project, { machines: named, statesMax, onProgress });
    const machines = await runInSlices(work, { signal, onPause }).catch((error: unknown) => {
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
    const listsAll = options.all || options.paths || failOn === "dead_letter";
    const listed = machines.map((one) => ({
      ...one,
      findings: one.findings.filter(({ severity }) => listsAll || severity !== "dead_letter"),
    }));
    const blocks = listed.map((one) => verificationLines(one, hasDetails));
    const toReview = await withoutSagas(
      project,
      machines.filter(({ findings }) => findings.some(fails)),
    );
    output.result(
      {
        project: project.name,
        passed: problems.length === 0,
        complete: bounded.length === 0,
        machines,
      },
      [
        ...blocks.map((lines) => lines.join("\n")),
        ...legendOf(listed),
        ...toReview.map(reviewText),
        summaryOf(machines, listsAll),
        ...machines.flatMap(undecidedLines),
      ].join(blocks.every((lines) => lines.length === 1) ? "\n" : "\n\n"),
    );
    if (problems.length > 0) throw new CommandFailedError(problems.join("; "));
  },
});

/** Prints between slices, so that it also prints while the states of a finished search are analysed. */
function progressPrinter(output: Output): {
  onProgress(machine: string, states: number): void;
  onPause(): void;
} {
  const startMs = performance.now();
  let printedMs = 0;
  let latest: { readonly machine: string; readonly states: number } | undefined;
  return {
    onProgress: (machine, states) => {
      latest = { machine, states };
    },
    onPause: () => {
      const elapsedMs = performance.now() - startMs;
      if (latest === undefined || elapsedMs - printedMs < PROGRESS_INTERVAL_MS) return;
      printedMs = elapsedMs;
      const states = latest.states.toLocaleString("en-US");
      output.note(
        `verifying '${latest.machine}': ${states} states after ${Math.round(elapsedMs / 1_000)} s`,
      );
    },
  };
}

function boundedText({ machine }: MachineVerification): string {
  return `the search of '${machine}' was bounded and may have missed findings`;
}

async function withoutSagas(
  project: Project,
  results: readonly MachineVerification[],
): Promise<readonly MachineVerification[]> {
  const { parseChart } = await import("@sagascope/core");
  const { sagaModelOf } = await import("@sagascope/core/internal/sagas");
  const sagas = project.machines
    .map(({ chart }) => parseChart(chart))
    .filter((chart) => sagaModelOf(chart) !== undefined);
  return results.filter(({ machine }) => !sagas.some(({ id }) => id === machine));
}

function reviewText({ machine }: MachineVerification): string {
  return `review: '${machine}' is not a saga, so a finding may depend on facts outside its chart; check each path against your services and clients`;
}

function undecidedLines({ machine, findings }: MachineVerification): readonly string[] {
  const ids = findings
    .filter(({ assumption, accepted }) => assumption !== undefined && accepted === undefined)
    .map(({ id }) => id);
  return ids.length === 0
    ? []
    : [`not established: that '${machine}' is free of ${ids.join(", ")}`];
}

function legendOf(machines: readonly MachineVerification[]): readonly string[] {
  const open = machines.flatMap((one) => one.findings).filter((one) => one.accepted === undefined);
  const lines = Object.entries(LEGEND)
    .filter(([severity]) => open.some((one) => one.severity === severity))
    .map(([, line]) => line);
  return lines.length === 0 ? [] : [lines.join("\n")];
}

function summaryOf(machines: readonly MachineVerification[], listsAll: boolean): string {
  const findings = machines.flatMap((one) => one.findings);
  const open = findings.filter(({ accepted }) => accepted === undefined);
  const count = (severity: Severity) => open.filter((one) => one.severity === severity).length;
  const accepted = findings.length - open.length;
  const hint = listsAll || count("dead_letter") === 0 ? "" : " (list with --all)";
  return [
    `${count("silent")} silent`,
    plural(count("warning"), "warning"),
    `${count("dead_letter")} ending in a dead letter${hint}`,
    ...(accepted === 0 ? [] : [`${accepted} accepted`]),
  ].join(", ");
}
