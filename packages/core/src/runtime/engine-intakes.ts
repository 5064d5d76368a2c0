import querystring from "node:querystring";
import { createReaderLease, type ReaderLease } from "../brokers/reader-lease.ts";
import type { LetterCapture } from "../dead-letters/capture.ts";
import type { InputReport } from "../dead-letters/input-report.ts";
import { heldMachinesOf } from "../intake/held-machines.ts";
import { importDeadLetters } from "../intake/import-dead-letters.ts";
import { hasRunBefore, intakeUseOf } from "../intake/input-use.ts";
import { type InputWatch, watchInput } from "../intake/input-watch.ts";
import { createIntake, intakeName } from "../intake/intake.ts";
import { createIntakeDecoder } from "../intake/intake-decoder.ts";
import { joiningLanes } from "../intake/join-dead-letters.ts";
import { reconcileDeadLetters } from "../intake/reconcile-dead-letters.ts";
import { createGroupStarter } from "../intake/start-group.ts";
import { createTimerHold, type TimerHold, withoutHeldTimers } from "../intake/timer-hold.ts";
import { type Clock, systemClock } from "../kernel/clock.ts";
import type { PeriodicTask } from "../kernel/every.ts";
import { divideReadBytes, readBytesOf } from "../kernel/in-flight-bytes.ts";
import type { Logger } from "../kernel/logger.ts";
import type { SealKeyRing } from "../kernel/seal/seal-key-ring.ts";
import type { OpenSource } from "../operations/operation-dependencies.ts";
import { createSharedAbortController } from "../outbox/work/shared-abort-controller.ts";
import type { LaneStore } from "../ports/engine-store.ts";
import type { EngineStores } from "../ports/engine-stores.ts";
import type { Project } from "../projects/define-project.ts";
import type { IntakeDefinition } from "../projects/intake.ts";
import { reportInputs } from "./inputs/input-reporter.ts";
import type { ProjectSources } from "./inputs/project-sources.ts";

/** Delay before the first status report; by then the first read of an empty queue has usually ended. */
const FIRST_REPORT_MS = 1_500;

/** The intakes and dead-letter imports of an engine. */
export interface EngineIntakes {
  /** Create an intake's consumer group, if it has one, ahead of `start`. */
  startGroup(intake: IntakeDefinition): Promise<void>;
  start(): void;
  /** Stop consuming. Messages that are being stored are still acknowledged. Idempotent. */
  stop(): Promise<void>;
  /** The status of each intake and dead-letter import, as this worker sees it. */
  reports(): readonly InputReport[];
  /** The lane store, without the timers that an intake holds. */
  readonly lanes: LaneStore;
}

export function createEngineIntakes(options: {
  readonly project: Project;
  readonly stores: Pick<EngineStores, "commands" | "intake" | "lanes" | "workers">;
  readonly sources: ProjectSources;
  readonly capture: LetterCapture;
  readonly keys: SealKeyRing | undefined;
  readonly logger: Logger;
  readonly clock?: Clock;
  readonly limits?: { readonly inFlightBytesMax?: number };
  /** How often the status reports are stored. */
  readonly reportMs: number;
  /** How often an intake asks its broker how far it has read, and the store whether it is the reader. */
  readonly pollMs: number;
}): EngineIntakes {
  const { project, stores, capture, keys, logger, clock = systemClock } = options;
  const readers = (project.intakes?.length ?? 0) + (project.deadLetterSources?.length ?? 0);
  const bytesMax = divideReadBytes(readBytesOf(options.limits?.inFlightBytesMax), readers);
  const parts = { project: project.name, lanes: stores.lanes, capture, clock, logger, bytesMax };
  const shared = { project, store: stores.intake, intervalMs: options.pollMs, logger };
  const holds = new Map(project.intakes?.map((intake) => [intake, holdOf(intake, shared)]));
  const starters = new Map(
    project.intakes?.map((intake) => [intake, createGroupStarter(project, intake, stores.intake)]),
  );
  const intakes = (project.intakes ?? []).map((intake) =>
    createIntake({
      ...parts,
      intake,
      store: stores.intake,
      hold: holds.get(intake),
      readerLease: readerLeaseOf(intake, shared),
      startGroup: starters.get(intake),
      use: intakeUseOf(project, intake, stores.intake),
      decoder: createIntakeDecoder(project, intake, stores.intake, logger),
      onFirstMessage: () => reporter?.runIn(0),
    }),
  );
  const stopped = createSharedAbortController();
  const watches: InputWatch[] = intakes.map(({ watch }) => watch);
  const imports: Promise<void>[] = [];
  let reporter: PeriodicTask | undefined;
  const reports = () => withDistinctNames(watches.map((watch) => watch.report()));

  const startSource = (open: OpenSource): void => {
    const outcomes = watchSource(open, capture);
    watches.push(outcomes);
    if (open.source.paused) return;
    const store = stores.commands.imported;
    const keyed = { name: open.source.name, queue: open.queue, keys, store, capture };
    const lanes = joiningLanes(stores.lanes, keyed);
    imports.push(
      importDeadLetters(
        {
          ...open,
          ...parts,
          intakes: project.intakes,
          lanes,
          outcomes,
          hasRunBefore: () => hasRunBefore(stores.intake, `source ${open.source.name}`),
        },
        stopped.signal,
      ),
    );
    imports.push(reconcileDeadLetters(keyed, logger, stopped.signal));
  };
  return {
    startGroup: async (intake) => starters.get(intake)?.(),
    start() {
      if (reporter !== undefined) return;
      for (const intake of intakes) intake.start();
      for (const { name } of project.deadLetterSources ?? []) {
        const open = options.sources.find(name);
        if (open !== undefined) startSource(open);
      }
      const store = () => stores.workers.reportInputs(reports());
      reporter = reportInputs(watches, { store, intervalMs: options.reportMs, logger });
      if (watches.length === 0) return;
      reporter.start();
      reporter.runIn(FIRST_REPORT_MS);
    },
    async stop() {
      stopped.abort();
      await Promise.all([reporter?.stop(), ...intakes.map((intake) => intake.stop()), ...imports]);
    },
    reports,
    lanes: withoutHeldTimers(
      stores.lanes,
      [...holds.values()].flatMap((hold) => hold ?? []),
    ),
  };
}

/** What an intake needs to coordinate with the other workers. */
interface SharedParts {
  readonly project: Project;
  readonly store: EngineStores["intake"];
  readonly intervalMs: number;
  readonly logger: Logger;
}

function holdOf(
  intake: IntakeDefinition,
  { project, ...parts }: SharedParts,
): TimerHold | undefined {
  const machines = heldMachinesOf(project, intake);
  if (machines.length === 0) return undefined;
  const name = storedNameOf(intake, project);
  return createTimerHold({ ...parts, name, machines, holdMs: intake.holdTimersMs });
}

function readerLeaseOf(
  intake: IntakeDefinition,
  { project, store: { readers }, intervalMs }: SharedParts,
): ReaderLease {
  const name = storedNameOf(intake, project);
  return createReaderLease({
    claim: () => readers.claim(name),
    release: (isSettled) => readers.release(name, isSettled),
    intervalMs,
  });
}

function storedNameOf(intake: IntakeDefinition, { intakes = [] }: Project): string {
  const name = intakeName(intake);
  return numbered(name, intakes.filter((one) => intakeName(one) === name).indexOf(intake) + 1);
}

function watchSource({ source, queue }: OpenSource, capture: LetterCapture): InputWatch {
  const known = { password: passwordsOf(source.url) };
  return watchInput({
    input: {
      kind: "source",
      name: source.name,
      broker: queue.kind,
      queue: queue.name,
      isOptional: source.optional === true,
      countsImported: queue.countsImported,
    },
    isPaused: source.paused,
    inspect: () => queue.inspect(),
    scrub: (text) => capture.shown.scrub(text, undefined, known),
  });
}

/** The password in a URL, both raw and URL-decoded, since a client's error may quote either form. */
function passwordsOf(url: string | undefined): readonly string[] {
  const [, written] = /^[^/]*\/\/[^:/]*:([^/]*)@/.exec(url ?? "") ?? [];
  return written === undefined ? [] : [written, querystring.unescape(written)];
}

/** Add a number to repeated report names, because two brokers of the same kind may have queues with the same name. */
function withDistinctNames(reports: readonly InputReport[]): readonly InputReport[] {
  const counts = new Map<string, number>();
  return reports.map((report) => {
    const key = `${report.kind} ${report.name}`;
    const no = (counts.get(key) ?? 0) + 1;
    counts.set(key, no);
    return { ...report, name: numbered(report.name, no) };
  });
}

function numbered(name: string, no: number): string {
  return no === 1 ? name : `${name} (${no})`;
}
