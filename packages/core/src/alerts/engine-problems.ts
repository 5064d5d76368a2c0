// The one list of the engine's own problems, for the console, the alerts and `doctor`.
import { LOSS_LISTED_MS } from "../dead-letters/input-status.ts";
import { groupBy } from "../kernel/group-by.ts";
import { hasPausedRequest } from "../sagas/saga-state.ts";
import { type DueWork, isLateWork, LATE_SECONDS } from "./due-work.ts";
import {
  type EngineFacts,
  NO_WORKER_SECONDS,
  type StalledWork,
  type StuckGroup,
} from "./engine-facts.ts";
import type { EngineProblem } from "./engine-problem.ts";
import { HARM_WORDS } from "./harm-words.ts";
import type { Harm } from "./incident-facts.ts";
import { parkedWork, serviceProblems } from "./service-problems.ts";
import { stalledOrders } from "./stall-problems.ts";

/** A deploy, or the restart of a broker, is over by then. */
const LASTING_SECONDS = 5 * 60;
/** A backlog that is being processed needs a person only if it is this old. */
const BACKLOG_SECONDS = 15 * 60;
/** Timers that fired ahead of an intake's backlog stay listed for this long, so that its recovery does not hide them. */
const FIRED_LISTED_MS = 3_600_000;

const LATE_WORK: Readonly<Record<DueWork["kind"], readonly [label: string, path: string]>> = {
  delivery: ["Envelopes for", "/pipes#outbox"],
  relay: ["Events of relay", "/pipes#outbox"],
  timer: ["Timers of", "/pipes#timers"],
  call: ["Service calls of", "/pipes#workers"],
  "limited-call": ["Calls behind the limit of", "/pipes#limits"],
  "scheduled-event": ["Scheduled events on", "/pipes"],
  schedule: ["Runs of schedule", "/pipes#schedules"],
  feed: ["Events of feed", "/pipes#feeds"],
  command: ["Operator commands of type", "/pipes#workers"],
  job: ["Bulk jobs of type", "/replay-jobs"],
  outbox: ["Outbox messages on", "/pipes#outbox"],
};
const MACHINE_WORK: readonly DueWork["kind"][] = ["delivery", "timer", "call"];
/** These wait by design: for a limit, an earlier run, or a feed's reader after its cursor was moved back. */
const PATIENT_WORK: readonly DueWork["kind"][] = ["limited-call", "schedule", "feed", "job"];

/** The place of all projects that have no worker, or whose workers make no progress. */
export const WORKERS_PLACE = "workers";

const WORKERS = { label: "Workers", path: "/pipes#workers" };

/** Those that stop all work come first. */
export function listEngineProblems(facts: EngineFacts): readonly EngineProblem[] {
  return [
    ...missingWorkers(facts),
    ...stalledWork(facts),
    ...unreadInputs(facts),
    ...lostMessages(facts),
    ...timersOfIntakes(facts),
    ...heldInstances(facts),
    ...serviceProblems(facts, (seconds) => harmAfter(seconds, "unavailable")),
    ...stalledOrders(facts),
    ...stuckInstances(facts),
    ...refusedSteps(facts),
    ...lateWork(facts),
    ...overdueStates(facts),
    ...overdueInstances(facts),
    ...uncompensatedSteps(facts),
  ];
}

/** A project without a worker is listed only if it has work or inputs, because it may have been retired. */
function missingWorkers(facts: EngineFacts): EngineProblem[] {
  const { projects, dueWork, stalled, inputs, watchedSeconds = Infinity } = facts;
  const hasLasted = (project: string): boolean =>
    Math.min(watchedSeconds, findWorkers(facts, project)?.silentSeconds ?? Infinity) >=
    NO_WORKER_SECONDS;
  const common = { kind: "no-worker", place: WORKERS_PLACE, count: 1, link: WORKERS } as const;
  const waiting = [...dueWork, ...stalled, ...parkedWork(facts)].filter(
    ({ project }) => !isBetweenRuns(facts, project),
  );
  const inNeed = new Set([...waiting, ...inputs].map(({ project }) => project));
  const problems = [...inNeed]
    .filter((project) => isUnserved(facts, project))
    .map((project): EngineProblem => {
      const oldest = waiting.find((work) => work.project === project);
      const hasMissedRun = oldest && Boolean(findWorkers(facts, project)?.runPausesSeconds);
      // Runs may be started on demand, just after their work has arrived.
      const mayStart = hasMissedRun && oldest.oldestSeconds < LATE_SECONDS;
      return {
        ...{ ...common, key: `workers ${project}`, label: "Project", name: project, hasMissedRun },
        detail: `${hasMissedRun ? "has missed a run" : "has no live worker"}: ${oldest ? "its work is waiting" : "its sources and intakes are not read"}`,
        action: hasMissedRun ? "Check the cron job that calls runOnce." : undefined,
        ageMs: oldest && oldest.oldestSeconds * 1_000,
        owners: [
          project,
          ...dueWork.flatMap((work) => (work.project === project ? work.name : [])),
        ],
        harm: hasLasted(project) && !mayStart ? "no-worker" : undefined,
      };
    });
  const isRunning = projects.some(
    ({ project, alive }) => alive > 0 || isBetweenRuns(facts, project),
  );
  if (problems.length > 0 || isRunning) return problems;
  const owners = projects.map(({ project }) => project);
  return [
    {
      ...{ ...common, key: "workers", label: "No live worker:", name: "", owners },
      detail: "events and timers are not processed",
      harm: owners.length > 0 && owners.every(hasLasted) ? "delayed" : undefined,
    },
  ];
}

function stalledWork(facts: EngineFacts): EngineProblem[] {
  return [...facts.stalled, ...facts.stalledByHeld].map((stalled) => {
    const { project, subjects, oldestSeconds } = stalled;
    const seconds = Math.min(facts.watchedSeconds ?? Infinity, servedFor(facts, stalled));
    const ofHeld = facts.stalledByHeld.includes(stalled) ? "held" : undefined;
    const ofRelay = waitsOnlyForRelays(facts, project) ? "late" : undefined;
    return {
      ...{ kind: "stalled", key: `stalled ${project}`, place: WORKERS_PLACE, stalled },
      ...{ label: "Project", name: project, count: 1, link: WORKERS, owners: [project] },
      detail: `is stalled: no worker is processing ${counted(subjects, "subject")}`,
      ageMs: oldestSeconds * 1_000,
      harm: seconds >= LATE_SECONDS ? "stalled" : undefined,
      explainedBy: findAbsence(facts, project) ?? ofHeld ?? ofRelay,
    };
  });
}

/** While a relay's destination is down, its events stay due, and an otherwise idle worker commits nothing. */
function waitsOnlyForRelays({ dueWork }: EngineFacts, project: string): boolean {
  const kinds = dueWork.flatMap((work) =>
    work.project === project && work.oldestSeconds >= LATE_SECONDS / 2 ? work.kind : [],
  );
  return kinds.includes("relay") && !kinds.some((kind) => MACHINE_WORK.includes(kind));
}

function unreadInputs(facts: EngineFacts): EngineProblem[] {
  return facts.inputs.flatMap((input): EngineProblem[] => {
    const { project, kind, name, state, failingMs, workers, lastError } = input;
    const problem = (detail: string, isUnread: boolean, harm?: Harm): EngineProblem[] => [
      {
        ...{ kind: "input", key: `${kind} ${project} ${name}`, place: `${kind} ${name}`, isUnread },
        ...{ label: kind === "source" ? "Source" : "Intake", name, detail, harm, count: 1 },
        error: state === "no-worker" ? undefined : lastError?.message,
        ageMs: failingMs ?? undefined,
        link: { label: "Status", path: "/pipes#sources" },
        owners: [project, name],
        explainedBy: isUnserved(facts, project) ? "no-worker" : undefined,
      },
    ];
    if (failingMs !== null)
      return problem("cannot be read", true, harmAfter(failingMs / 1_000, "unreadable"));
    if (state === "no-worker") {
      const isSettled = (findWorkers(facts, project)?.servedSeconds ?? 0) >= LATE_SECONDS;
      return problem("has no live worker", true, isSettled ? "delayed" : undefined);
    }
    // The queue is optional and has never existed, as with each healthy MassTransit service.
    if (state === "missing") return [];
    if (state === "reading" && workers.failing > 0) return problem("fails on some workers", false);
    if (input.withoutSubject === undefined) return [];
    const messages = counted(input.withoutSubject, "message");
    const detail = `has found no subject in any of its last ${messages}: check its subjectFrom`;
    return problem(detail, false).map((one) => ({ ...one, error: undefined }));
  });
}

/** Nothing shows that a loss has been repaired, so it is listed for a fixed time. */
function lostMessages({ inputs }: EngineFacts): EngineProblem[] {
  return inputs.flatMap((input): EngineProblem[] => {
    const { project, kind, name, expired, expiredAgoMs, mayHaveLost } = input;
    if (!(expired || mayHaveLost) || (expiredAgoMs ?? Infinity) >= LOSS_LISTED_MS) return [];
    return [
      {
        ...{ kind: "loss", key: `loss ${kind} ${project} ${name}`, count: expired ?? 1 },
        ...{ label: kind === "source" ? "Source" : "Intake", name, owners: [project, name] },
        place: `${kind} ${name} › lost`,
        detail: expired
          ? `has lost ${counted(expired, "message")}, which the broker deleted unread`
          : "may have lost messages, because its queue was full or had expired, or its exchange was deleted; the worker's log says which",
        ageMs: expiredAgoMs,
        link: { label: "Status", path: "/pipes#sources" },
        harm: expired ? "lost-messages" : undefined,
      },
    ];
  });
}

/** A held timer does not count as late, so a long hold is reported here instead. */
function timersOfIntakes({ inputs }: EngineFacts): EngineProblem[] {
  return inputs.flatMap((input): EngineProblem[] => {
    const { project, name, timersHeldMs = 0, timersFiredAgoMs = Infinity } = input;
    const common = {
      kind: "input",
      ...{ key: `timers intake ${project} ${name}`, place: `intake ${name}` },
      ...{ label: "Intake", name, count: 1, isUnread: false },
      link: { label: "Status", path: "/pipes#sources" },
    } as const;
    const owners = [project, name];
    if (timersFiredAgoMs < FIRED_LISTED_MS) {
      const detail = "stayed behind, so timers stopped waiting and fired ahead of its backlog";
      const action = "Check the broker, and the instances whose deadlines expired meanwhile.";
      return [{ ...common, owners, detail, action, ageMs: timersFiredAgoMs, harm: "stalled" }];
    }
    if (input.isStalled) {
      const detail = "makes no progress, so the timers that its events could prevent wait";
      const action =
        "Restore the broker or the intake. The timers fire after a day without progress.";
      return [{ ...common, owners, detail, action, ageMs: timersHeldMs, harm: "stalled" }];
    }
    const harm = harmAfter(timersHeldMs / 1_000, "stalled", BACKLOG_SECONDS);
    const detail = "is behind, so the timers of its machines wait";
    return harm ? [{ ...common, owners, detail, ageMs: timersHeldMs, harm }] : [];
  });
}

function heldInstances(facts: EngineFacts): EngineProblem[] {
  return facts.held.map((held) => {
    const { machineId, chartId, why, count, isLowerBound } = held;
    return {
      ...{ kind: "held", key: `held ${chartId} ${why}`, place: `${machineId} › held`, held, count },
      label: `${isLowerBound ? "At least " : ""}${counted(count, "instance")} of`,
      name: machineId,
      detail: `${count === 1 ? "is" : "are"} held because ${why}`,
      link: listOf({ is: "held", machine: machineId }),
      owners: [machineId],
      harm: harmAfter(machineWaitOf(facts, machineId), "held"),
    };
  });
}

/** Stuck instances by state, unless each of them has an open dead letter and so is in an incident. */
function stuckInstances({ stuckGroups }: EngineFacts): EngineProblem[] {
  const byState = groupBy(stuckGroups, ({ machineId, states }) => `${machineId} ${states[0]}`);
  return [...byState].flatMap(([key, groups]): EngineProblem[] => {
    const [first] = groups;
    if (first === undefined || groups.every(({ unreported }) => !unreported)) return [];
    const { machineId: machine, states, stateLabels = states, oldestAt } = first;
    const [state = ""] = states;
    // The list matches the state in any version, and in any region of a parallel state. Like the groups, it includes paused sagas.
    const count = stuckGroups
      .filter((group) => group.machineId === machine && group.states.includes(state))
      .reduce((total, group) => total + group.count, 0);
    return [
      {
        ...{ kind: "stuck", key: `stuck ${key}`, place: `${machine} › ${state}`, state, count },
        ...{ label: `${counted(count, "instance")} of`, name: machine, owners: [machine] },
        detail: `${count === 1 ? "is" : "are"} stuck in ${stateLabels[0]}: ${whyStuck(first)}`,
        ageMs: Date.now() - oldestAt.getTime(),
        link: listOf({ attention: "stuck", machine, state }),
        harm: "stopped",
        action: "Open each instance to see what it needs.",
      },
    ];
  });
}

function whyStuck({ gaveUp, states }: StuckGroup): string {
  if (gaveUp) return "a call is no longer retried";
  const isRequest = hasPausedRequest({ states });
  return isRequest ? "its request got no successful reply" : "no timer or event can advance it";
}

const SEQUELS = {
  round: "needs a further round for nearly every saga",
  continue: "fails for nearly every saga, which continues without it",
};

/** These sagas have not ended, so no group of failures shows the outage. It pages only if they are held up between rounds. */
function refusedSteps({ refusedSteps }: EngineFacts): EngineProblem[] {
  return refusedSteps.map(({ machineId: machine, step, error, sequel }): EngineProblem => {
    const common = {
      kind: "refused-step",
      ...{ key: `refused ${machine} ${step}`, place: `${machine} › ${step}` },
      ...{ label: `Step ${step} of`, name: machine, owners: [machine], step, error },
      action: HARM_WORDS["survived-failures"].action,
    } as const;
    if (sequel.kind !== "wait") {
      const link = listOf({ machine });
      return { ...common, detail: SEQUELS[sequel.kind], count: 1, link, harm: "survived-failures" };
    }
    const { state, event = "the next round", count } = sequel;
    return {
      ...{ ...common, count, link: listOf({ machine, state }), harm: "failing-step" },
      detail: `fails for nearly every saga, and ${counted(count, "saga")} ${count === 1 ? "waits" : "wait"} for ${event}`,
    };
  });
}

/** These have no `harm`, so no alert is sent: the fix is a change of code. */
function uncompensatedSteps({ uncompensatedSteps }: EngineFacts): EngineProblem[] {
  return uncompensatedSteps.map(({ machineId: machine, step, count, isOfOlderChart }) => ({
    ...{ kind: "uncompensated-step", key: `uncompensated ${machine} ${step}`, step, count },
    ...{ label: `Step ${step} of`, name: machine, owners: [machine] },
    place: `${machine} › ${step}`,
    detail: `was not undone in ${counted(count, "saga")} that failed or ${count === 1 ? "was" : "were"} cancelled`,
    action: `Undo the effects that remain by hand; 'sagascope instances list --status effect_remains' lists the sagas. ${
      isOfOlderChart
        ? "They started on a version in which the step has neither compensate nor readOnly, so migrate the sagas that still run on that version."
        : "Give the step compensate, or declare readOnly: true if it changes nothing, or compensate: false if its effect may stay."
    }`,
    link: listOf({ is: "effect_remains", machine, ended: "7d" }),
  }));
}

function lateWork(facts: EngineFacts): EngineProblem[] {
  return facts.dueWork.filter(isLateWork).map((work) => {
    const { project, kind, name, oldestSeconds } = work;
    const [label, path] = LATE_WORK[kind];
    const isFailing = facts.failingOutputs.some(
      (one) => one.project === project && one.kind === kind && one.name === name,
    );
    const secondsMax = PATIENT_WORK.includes(kind) ? Infinity : BACKLOG_SECONDS;
    const isOverdue =
      kind !== "delivery" &&
      MACHINE_WORK.includes(kind) &&
      facts.overdueByMachine.some(({ machineId, state }) => machineId === name && !state);
    return {
      ...{ kind: "late", key: `late ${project} ${kind} ${name}`, place: `${kind} ${name}`, work },
      ...{ label, name, count: 1, ageMs: oldestSeconds * 1_000, link: { label: "Status", path } },
      detail: isFailing ? "are late, because the destination fails" : "are late",
      owners: [project, name, ...(kind === "limited-call" ? name.split("/", 1) : [])],
      harm: harmAfter(
        servedFor(facts, work),
        "stalled",
        isFailing || kind === "relay" ? LASTING_SECONDS : secondsMax,
      ),
      explainedBy: findCause(facts, work) ?? (isOverdue ? "overdue" : undefined),
    };
  });
}

/** The chart has decided that these instances have waited too long, so they need a person at once. */
function overdueStates({ overdueByMachine }: EngineFacts): EngineProblem[] {
  return overdueByMachine.flatMap((group): EngineProblem[] => {
    const { machineId: machine, state, subjects = [], count, byMs } = group;
    if (state === undefined) return [];
    return [
      {
        ...{ kind: "overdue-state", key: `overdue ${machine} ${state}`, state, subjects, count },
        ...{ label: `${counted(count, "instance")} of`, name: machine, owners: [machine] },
        place: `${machine} › ${state}`,
        detail: `${count === 1 ? "is" : "are"} overdue in ${state}`,
        ageMs: byMs,
        link: listOf({ is: "overdue", machine, state }),
        harm: "overdue",
      },
    ];
  });
}

/** An instance may exceed its time budget for business reasons, so only late work makes this more than a warning. */
function overdueInstances(facts: EngineFacts): EngineProblem[] {
  const late = facts.overdueByMachine.filter(({ state }) => state === undefined);
  return late.map(({ machineId: machine, count, byMs }) => {
    const [oldest] = workOf(facts, machine);
    const seconds = Math.max(Math.min(byMs / 1_000, LATE_SECONDS), machineWaitOf(facts, machine));
    return {
      ...{ kind: "overdue", key: `overdue ${machine}`, place: `${machine} › overdue`, count },
      ...{ label: `${counted(count, "instance")} of`, name: machine, owners: [machine] },
      detail: `${count === 1 ? "is" : "are"} overdue`,
      ageMs: byMs,
      link: listOf({ is: "overdue", machine }),
      harm: harmAfter(seconds, "stalled", BACKLOG_SECONDS),
      explainedBy: oldest && findCause(facts, oldest),
    };
  });
}

function findCause(facts: EngineFacts, work: DueWork): EngineProblem["explainedBy"] {
  const { project, kind, name } = work;
  const absence = findAbsence(facts, project);
  // What the last run has left behind is a backlog, like that of a worker.
  if (absence === "next-run" && servedFor(facts, work) >= LATE_SECONDS) return undefined;
  if (absence) return absence;
  if (!MACHINE_WORK.includes(kind)) return undefined;
  if (facts.stalled.some((one) => one.project === project)) return "stalled";
  return facts.held.some(({ machineId }) => machineId === name) ? "held" : undefined;
}

/** Nothing during the first minute, then a warning, and `harm` once the problem has lasted. */
function harmAfter(seconds: number, harm: Harm, secondsMax = LASTING_SECONDS): Harm | undefined {
  if (seconds >= secondsMax) return harm;
  return seconds >= LATE_SECONDS ? "delayed" : undefined;
}

function findWorkers({ projects }: EngineFacts, project: string) {
  return projects.find((one) => one.project === project);
}

/** Work without a project, such as an outbox message, needs no worker. */
function isUnserved(facts: EngineFacts, project: string): boolean {
  return project !== "" && !findWorkers(facts, project)?.alive;
}

/** Whether a project runs from a cron job whose next run is not overdue. */
function isBetweenRuns(facts: EngineFacts, project: string): boolean {
  const workers = findWorkers(facts, project);
  if (!workers?.runPausesSeconds || workers.alive > 0) return false;
  const pauses = workers.runPausesSeconds.toSorted((one, other) => one - other);
  const usual = pauses[Math.floor(pauses.length / 2)] ?? 0;
  return workers.silentSeconds < Math.max(BACKLOG_SECONDS, 2 * usual);
}

function findAbsence(facts: EngineFacts, project: string): "no-worker" | "next-run" | undefined {
  if (isBetweenRuns(facts, project)) return "next-run";
  return isUnserved(facts, project) ? "no-worker" : undefined;
}

/**
 * How long work has waited since its project has had workers, or had waited when a cron job's last run ended. The other
 * time is reported as a missing worker.
 */
function servedFor(facts: EngineFacts, { project, oldestSeconds }: StalledWork | DueWork): number {
  const { servedSeconds = Infinity, silentSeconds = 0 } = findWorkers(facts, project) ?? {};
  if (isBetweenRuns(facts, project)) return Math.max(0, oldestSeconds - silentSeconds);
  return Math.min(oldestSeconds, servedSeconds);
}

/** Oldest first. */
function workOf({ dueWork }: EngineFacts, machineId: string): DueWork[] {
  return dueWork.filter(({ kind, name }) => name === machineId && MACHINE_WORK.includes(kind));
}

function machineWaitOf(facts: EngineFacts, machineId: string): number {
  return Math.max(0, ...workOf(facts, machineId).map((work) => servedFor(facts, work)));
}

function listOf(filter: Readonly<Record<string, string>>): EngineProblem["link"] {
  return { label: "List", path: `/instances?${new URLSearchParams(filter)}` };
}

function counted(count: number, noun: string): string {
  return `${count.toLocaleString("en-US")} ${noun}${count === 1 ? "" : "s"}`;
}
