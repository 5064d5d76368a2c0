import {
  type DueWork,
  describeDueWork,
  type EngineProblem,
  type InputStatus,
  listEngineProblems,
  readEngineFacts,
} from "@sagascope/core/internal";
import { findSilentIntakes, plural, silenceText } from "@sagascope/core/internal/words";
import type { Sql } from "@sagascope/core/postgres";
import { FIX_SEAL_KEY, type Finding, ok, problem, warning } from "./finding.ts";

const CHECK_WORKERS = "check that the project's workers run and keep up: 'sagascope workers list'";
const CHECK_LANE = `look for held or retrying instances, and ${CHECK_WORKERS}`;

const ADVICE: Readonly<Record<DueWork["kind"], string>> = {
  delivery: CHECK_LANE,
  relay: "check the relay's destination, and the worker's log",
  timer: CHECK_LANE,
  call: CHECK_WORKERS,
  "limited-call": "look for calls of this service that do not end, or raise its limits",
  "scheduled-event": CHECK_WORKERS,
  schedule: "check whether its last run is still active: 'sagascope schedules list'",
  feed: "check its last error: 'sagascope feeds list'",
  command: CHECK_WORKERS,
  job: CHECK_WORKERS,
  outbox: "check that a table relay or queue consumes this topic",
};

/** The engine's problems, including those that another one explains. Only stalled work and held instances fail the check. */
export async function checkEngine(sql: Sql): Promise<readonly Finding[]> {
  const facts = await readEngineFacts(sql);
  const { silentIntakes = [] } = findSilentIntakes(facts.inputs);
  const found = [
    ...listEngineProblems(facts).flatMap((one) => findingsOf(one, facts.inputs)),
    ...silentIntakes.map(({ name, sinceMs }) =>
      warning(
        "inputs",
        `Intake ${name} has ${silenceText(sinceMs)}`,
        "if messages have been sent, check its address, and on RabbitMQ its routing keys",
      ),
    ),
  ];
  const cronJobs = facts.projects.flatMap(({ project, runPausesSeconds, silentSeconds }) =>
    runPausesSeconds
      ? `; project '${project}' runs from a cron job, last ${Math.round(silentSeconds)} s ago`
      : [],
  );
  const alive = facts.projects.reduce((total, project) => total + project.alive, 0);
  const healthy = [
    ok("workers", `${alive} alive${cronJobs.join("")}`),
    ok("progress", "no shard is stalled"),
    ok("due work", "nothing has waited for a minute"),
    ok("held instances", "none reported by a running worker"),
  ];
  return [...healthy.filter(({ what }) => !found.some((one) => one.what === what)), ...found];
}

/** Work that waits for a cron job's next run is healthy. */
function findingsOf(found: EngineProblem, inputs: readonly InputStatus[]): Finding[] {
  if (found.explainedBy !== "next-run") return [findingOf(found, inputs)];
  return found.kind === "late"
    ? [ok("due work", `${describeDueWork(found.work)} for the next run`)]
    : [];
}

function findingOf(found: EngineProblem, inputs: readonly InputStatus[]): Finding {
  const { label, name, detail, error } = found;
  const text = [`${label} ${name} ${detail}`, error].filter(Boolean).join(": ");
  switch (found.kind) {
    case "no-worker":
      if (found.hasMissedRun)
        return warning("workers", text, "check the cron job that calls runOnce");
      return warning(
        "workers",
        `no worker is running${name && ` for project '${name}'`}: events are not being processed`,
        "start one: 'sagascope worker' or 'sagascope up'",
      );
    case "stalled":
      return problem(
        "progress",
        `project '${name}': work for ${plural(found.stalled.subjects, "subject")} has been due for up to ${found.stalled.oldestSeconds} s and is not moving`,
        stallAdviceOf(found),
      );
    case "held":
      return problem(
        "held instances",
        `${found.held.isLowerBound ? "at least " : ""}${found.count} in project '${found.held.project}', including '${found.held.example}', because ${found.held.why}`,
        "run 'sagascope project check' on the corrected code before you deploy it",
      );
    case "late":
      return warning("due work", describeDueWork(found.work), ADVICE[found.work.kind]);
    case "overdue-state":
      return warning(
        "overdue instances",
        `${text}, such as '${found.subjects.join("', '")}'`,
        "run 'sagascope diagnose' on one of them",
      );
    case "stalled-orders": {
      const { subjects } = found.stall;
      const named = subjects.length > 0 ? ` Waiting longest: '${subjects.join("', '")}'` : "";
      return warning("stalled orders", `${label} ${detail}${named}`, found.action ?? "");
    }
    case "service":
      return warning(
        "services",
        text.trim(),
        found.wait.kind === "pause"
          ? `its work continues when the pause ends, or after 'sagascope services resume ${found.wait.service}'`
          : "its calls continue by themselves; see 'sagascope services list'",
      );
    case "refused-step":
      return warning("steps", text, "check the step's provider and the last deploy");
    case "uncompensated-step":
      return warning("steps", text, found.action ?? "");
    case "input": {
      const needsSealKey = inputs.some(
        (one) => one.needsSealKey && one.name === name && found.owners.includes(one.project),
      );
      return warning(
        "inputs",
        text,
        needsSealKey ? FIX_SEAL_KEY : "check its broker: 'sagascope workers list'",
      );
    }
    case "loss":
      return warning(
        "inputs",
        text,
        found.harm === undefined
          ? "find the time in the worker's log, and have that period's messages sent again"
          : "find their positions in the worker's log, have them sent again, and raise the broker's limits",
      );
    default:
      return warning(`${found.kind} instances`, text, "run 'sagascope diagnose' on one of them");
  }
}

function stallAdviceOf({ explainedBy }: EngineProblem): string {
  if (explainedBy === "held")
    return "fix the project's held instances (below), whose work stays due; then run 'sagascope doctor' again";
  return explainedBy === "late"
    ? ADVICE.relay
    : "check that a worker of the project runs, then its log and pg_locks";
}
