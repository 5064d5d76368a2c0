// Plays a random history of one schedule on the real engine, and keeps its own list of the occurrences.
import { createIdMinter } from "../../../packages/core/src/kernel/ids.ts";
import { silentLogger } from "../../../packages/core/src/kernel/logger.ts";
import {
  generateSealKey,
  parseSealKeys,
} from "../../../packages/core/src/kernel/seal/seal-key-ring.ts";
import { OperationRefusedError } from "../../../packages/core/src/operations/errors.ts";
import {
  INSTANCE_ACTIONS,
  type InstanceAction,
} from "../../../packages/core/src/operations/instances/instance-action.ts";
import type { DueSchedules, PlanLetters } from "../../../packages/core/src/ports/schedule-store.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import type { Schedule } from "../../../packages/core/src/projects/schedule.ts";
import { createOnceRunner } from "../../../packages/core/src/runtime/single-runs/run-once.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import type {
  ScheduleState,
  SkipReason,
} from "../../../packages/core/src/schedules/schedule-state.ts";
import { PROJECT } from "../simulation/project.ts";
import { createDice, type Dice } from "../simulation/scenario.ts";
import type { Backend } from "../simulation/worker.ts";
import {
  CLOCK_CHANGES_MS,
  CRONS,
  FINE_GRID_MS,
  findOccurrence,
  GRID_MS,
  HOUR_MS,
  MINUTE_MS,
  type Timetable,
  ZONES,
} from "./timetables.ts";

export const SCHEDULE = "close";
const STEPS = 30;
/** The runs that are missed in a shorter gap get no dead letter. */
const REPORTED_GAP_MS = 15 * MINUTE_MS;
const KEYS = parseSealKeys(`k1:${generateSealKey()}`);
/** Each machine's run waits for `DONE`. */
const MACHINES = ["billing", "invoicing"].map((name) =>
  defineSaga(name)
    .step("book", { invoke: async () => null, compensate: async () => null })
    .waitFor("end", { event: "DONE" })
    .machine(),
);

export interface ScheduleBackend extends Backend {
  act(action: "pause" | "resume" | "run"): Promise<unknown>;
  readListing(): Promise<Pick<ScheduleState, "runs" | "skipped"> | undefined>;
}

type Settings = Timetable &
  Pick<Schedule, "overlap"> & {
    readonly missed: Schedule["missed"] | undefined;
    readonly machine: string;
  };

interface Occurrence {
  readonly atMs: number;
  readonly local: string;
  readonly wasPaused: boolean;
  fate?: "started" | SkipReason;
  /** For one that was missed while `missed` was not set: its dead letter, and how far that has got. */
  repair?: { readonly letterId: string; stage: "open" | "replayed" | "started" | "abandoned" };
}

interface World {
  readonly backend: ScheduleBackend;
  readonly occurrences: Occurrence[];
  readonly runs: { readonly machineId: string; readonly subject: string }[];
  readonly violations: string[];
  /** Undefined while the project does not declare the schedule. */
  settings: Settings | undefined;
  isPaused: boolean;
}

/** @returns the violations, followed by the history that led to them */
export async function judgeSchedule(
  seed: number,
  backend: ScheduleBackend,
): Promise<readonly string[]> {
  const dice = createDice(seed, "schedule");
  const world: World = {
    backend,
    occurrences: [],
    runs: [],
    violations: [],
    settings: undefined,
    isPaused: false,
  };
  const history: string[] = [];
  const note = (what: string): void =>
    void history.push(`${backend.clock.now().toISOString()} ${what}`);
  await backend.advance(dice.pick(CLOCK_CHANGES_MS) - dice.int(1, 12) * HOUR_MS - nowOf(world));
  let settings = drawSettings(dice);
  note(`deploy ${JSON.stringify(settings)}`);
  let work = await deploy(world, settings);

  for (let step = 0; step < STEPS && world.violations.length === 0; step++) {
    const kind = dice.pick([
      "time",
      "time",
      "time",
      "deploy",
      "deploy",
      "schedule",
      "run",
      "run",
      "replay",
    ]);
    if (kind === "time") {
      await passTime(world, dice);
    } else if (kind === "deploy") {
      const changes = Object.entries(drawSettings(dice)).filter(() => dice.chance(0.4));
      settings = { ...settings, ...Object.fromEntries(changes) };
      work = await deploy(world, dice.chance(0.1) ? undefined : settings);
      note(`deploy ${JSON.stringify(world.settings)}`);
    } else if (kind === "schedule" && world.settings !== undefined) {
      const action = world.isPaused ? "resume" : dice.pick(["pause", "run", "run"] as const);
      note(action);
      await actOnSchedule(world, action);
    } else if (kind === "run" && world.runs.length > 0) {
      const [target, action] = [dice.pick(world.runs.slice(-4)), drawAction(dice)];
      note(`${action.kind} ${target.subject}`);
      await actOnRun(world, target, action);
    } else if (kind === "replay") {
      note(kind);
      await replayMissedRuns(world);
    }
    if (kind !== "run" && kind !== "replay" && dice.chance(0.5)) continue; // no worker runs
    note("work");
    await work();
  }

  note("every run ends");
  if (world.settings === undefined) work = await deploy(world, settings);
  if (world.isPaused) await actOnSchedule(world, "resume");
  for (let before = -1; before < world.runs.length && world.violations.length === 0; ) {
    before = world.runs.length;
    await work();
    await replayMissedRuns(world);
    for (const run of await listActive(world)) await actOnRun(world, run, { kind: "cancel" });
    await work();
    await work();
  }
  if (world.violations.length === 0) await judgeEnd(world);
  return world.violations.length === 0 ? [] : [...world.violations, ...history];
}

function drawSettings(dice: Dice): Settings {
  return {
    cron: dice.pick(Object.keys(CRONS) as Settings["cron"][]),
    timeZone: dice.pick(Object.keys(ZONES) as Settings["timeZone"][]),
    missed: dice.pick(["all", "all", "latest", "skip", undefined, undefined, undefined] as const),
    overlap: dice.pick(["allow", "skip", "wait"] as const),
    machine: dice.pick(["billing", "billing", "billing", "invoicing"]),
  };
}

/** Actions that end a run or revive one are more frequent. The engine refuses those that do not apply. */
function drawAction(dice: Dice): InstanceAction {
  const frequent = ["send", "compensate", "restart", "rewind"] as const;
  const kind = dice.pick([...INSTANCE_ACTIONS, ...frequent, ...frequent]);
  if (kind === "send") return { kind, event: "DONE" };
  if (kind === "record") return { kind, entry: "book", answer: "undone" };
  return kind === "rewind" ? { kind, revision: dice.int(1, 2) } : { kind };
}

function nowOf({ backend }: World): number {
  return backend.clock.now().getTime();
}

/** Ends on an occurrence, just before or after one, or between two. */
async function passTime(world: World, dice: Dice): Promise<void> {
  const fromMs = nowOf(world);
  const firstMs = fromMs - (fromMs % GRID_MS) + GRID_MS;
  const lateMs = dice.pick([
    0,
    0,
    1_000,
    MINUTE_MS,
    10 * MINUTE_MS,
    REPORTED_GAP_MS - 1,
    REPORTED_GAP_MS,
    GRID_MS - 1,
  ]);
  const untilMs = firstMs + dice.pick([0, dice.int(0, 6)]) * GRID_MS + lateMs;
  for (
    let atMs = fromMs - (fromMs % FINE_GRID_MS) + FINE_GRID_MS;
    atMs <= untilMs;
    atMs += FINE_GRID_MS
  ) {
    const local = world.settings && findOccurrence(world.settings, atMs);
    if (local) world.occurrences.push({ atMs, local, wasPaused: world.isPaused });
  }
  await world.backend.advance(untilMs - fromMs);
}

/** @returns a function that lets the new worker do all that is due */
async function deploy(
  world: World,
  settings: Settings | undefined,
): Promise<() => Promise<unknown>> {
  const { backend } = world;
  const { clock } = backend;
  const schedules = settings ? [{ name: SCHEDULE, ...settings }] : [];
  const project = defineProject({ name: PROJECT, machines: MACHINES, schedules });
  const charts = await backend.register(project);
  world.settings = settings;
  await judgeSkips(world, false);
  for (const { repair } of settings ? [] : world.occurrences)
    if (repair?.stage === "replayed") repair.stage = "abandoned";
  const leases = { leaseMs: 1_000 * HOUR_MS, effectLeaseMs: 1_000 * HOUR_MS };
  const own = backend.storesOf({ project: PROJECT, workerId: "worker", ...leases });
  await own.workers.register({ host: "judge", pid: 0, version: "0", machines: [] });
  const runDueSchedules = (lettersOf?: PlanLetters): Promise<DueSchedules> =>
    judgeChange(world, async () => (await own.schedule.runDueSchedules(lettersOf)) as DueSchedules);
  return createOnceRunner({
    project,
    charts,
    stores: { ...own, schedule: { ...own.schedule, runDueSchedules } },
    clock,
    timers: clock,
    keys: KEYS,
    newId: createIdMinter({ clock }),
    random: () => 1,
    logger: silentLogger,
  }).runUntilQuiet;
}

async function actOnSchedule(world: World, action: "pause" | "resume" | "run"): Promise<void> {
  world.isPaused ||= action === "pause";
  await judgeChange(world, () =>
    world.backend.act(action).catch((error: unknown) => {
      if (action !== "run" || !(error instanceof OperationRefusedError)) throw error;
    }),
  );
  world.isPaused &&= action !== "resume";
}

function actOnRun(
  { backend }: World,
  target: World["runs"][number],
  action: InstanceAction,
): Promise<string> {
  const who = { project: PROJECT, actor: "operator", reason: "test" };
  return backend.request({ ...who, kind: "instance", target, action, dryRun: false });
}

/** Request the replay of each open dead letter, twice. It is refused while the project does not declare the schedule. */
async function replayMissedRuns({ backend, occurrences, settings }: World): Promise<void> {
  const open = occurrences.flatMap(({ repair }) => (repair?.stage === "open" ? repair : []));
  const who = { project: PROJECT, actor: "operator", reason: "test" };
  const letterIds = new Set(open.map(({ letterId }) => letterId));
  for (const letterId of [...letterIds, ...letterIds])
    await backend.request({ ...who, kind: "replay", target: { letterId }, dryRun: false });
  if (settings !== undefined) for (const repair of open) repair.stage = "replayed";
}

/** A run without an instance has yet to start. */
async function listActive({ backend, runs }: World): Promise<World["runs"]> {
  const found = await Promise.all(
    runs.map((run) => backend.client.get(run.machineId, run.subject)),
  );
  return runs.filter((_, at) => (found[at]?.status ?? "active") === "active");
}

/** Judge the starts and skips that `change` stores. */
async function judgeChange<Result>(world: World, change: () => Promise<Result>): Promise<Result> {
  const { backend, occurrences, runs, violations } = world;
  const { overlap, machine: machineId } = world.settings as Settings;
  const active = overlap === "allow" ? [] : await listActive(world);
  const result = await change();
  const starts = (await backend.events()).filter(({ type }) => type === "sagascope.start");
  for (const { envelope } of starts.slice(runs.length)) {
    const { subject, data } = JSON.parse(envelope);
    if (overlap !== "allow" && active.length > 0)
      violations.push(`${subject} started beside ${active[0]?.subject}`);
    runs.push({ machineId, subject });
    active.push({ machineId, subject });
    if (subject.includes("-manual-")) continue;
    const occurrence = occurrences.find(({ atMs }) => atMs === Date.parse(data.scheduledFor));
    const repair = occurrence?.repair;
    if (occurrence === undefined) violations.push(`${subject} is not an occurrence`);
    else if (repair && world.isPaused) violations.push(`${subject} started during a pause`);
    else if (occurrence.fate && repair?.stage !== "replayed")
      violations.push(`${subject} was already ${occurrence.fate}`);
    else if (occurrence.wasPaused) violations.push(`${subject} came due during a pause`);
    else if (!data.scheduledFor.startsWith(occurrence.local))
      violations.push(`${subject} should have the local time ${occurrence.local}`);
    if (repair) repair.stage = "started";
    else if (occurrence) occurrence.fate = "started";
  }
  await judgeSkips(world, active.length > 0);
  return result;
}

/** Require a reason that holds for each occurrence that is newly listed as skipped. */
async function judgeSkips(world: World, isRunning: boolean): Promise<void> {
  const { backend, settings, occurrences, violations } = world;
  const unreported: Occurrence[] = [];
  for (const run of (await backend.readListing())?.runs ?? []) {
    if (run.kind !== "skipped") continue;
    for (const occurrence of occurrences) {
      const { atMs, local, fate } = occurrence;
      if (atMs < Date.parse(run.scheduledFor) || atMs > Date.parse(run.until)) continue;
      if (fate === run.reason) continue;
      const isSpared =
        settings?.missed === "all" ||
        nowOf(world) - atMs <= MINUTE_MS ||
        ((settings?.missed ?? "latest") === "latest" && occurrence === occurrences.at(-1));
      const holds = {
        paused: world.isPaused,
        overlap: settings?.overlap === "skip" && isRunning,
        missed: settings === undefined || !isSpared,
      };
      if (fate !== undefined || !holds[run.reason])
        violations.push(`${local} (${fate ?? "due"}) was wrongly skipped as ${run.reason}`);
      occurrence.fate = run.reason;
      if (run.reason === "missed" && settings && !settings.missed) unreported.push(occurrence);
    }
  }
  const known = new Set(occurrences.map(({ repair }) => repair?.letterId));
  const letters = (await backend.openLetters()).filter(
    ({ id, reason }) => reason === "missed_runs" && !known.has(id),
  );
  const isLong = unreported.some(({ atMs }) => nowOf(world) - atMs >= REPORTED_GAP_MS);
  if (letters.length !== Number(isLong))
    violations.push(`${unreported.length} runs were left out, with ${letters.length} dead letters`);
  for (const occurrence of isLong ? unreported : [])
    occurrence.repair = { letterId: letters[0]?.id ?? "", stage: "open" };
}

async function judgeEnd({ backend, occurrences, violations }: World): Promise<void> {
  const counts: Record<string, number> = {};
  for (const { local, fate, repair } of occurrences) {
    if (repair?.stage === "open" || repair?.stage === "replayed")
      violations.push(`${local} was not started by the replay of its dead letter`);
    if (fate === undefined) violations.push(`${local} neither ran nor was listed as skipped`);
    else counts[fate] = (counts[fate] ?? 0) + 1;
  }
  const { skipped = {} } = (await backend.readListing()) ?? {};
  for (const reason of ["missed", "overlap", "paused"] as const)
    if (skipped[reason] !== counts[reason])
      violations.push(`${counts[reason]} were ${reason}, but the count is ${skipped[reason]}`);
}
