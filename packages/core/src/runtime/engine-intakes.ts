import querystring from "node:querystring";
import type { LetterCapture } from "../dead-letters/capture.ts";
import type { InputReport } from "../dead-letters/input-report.ts";
import { importDeadLetters } from "../intake/import-dead-letters.ts";
import { type InputWatch, watchInput } from "../intake/input-watch.ts";
import { createIntake } from "../intake/intake.ts";
import { joiningLanes } from "../intake/join-dead-letters.ts";
import { reconcileDeadLetters } from "../intake/reconcile-dead-letters.ts";
import { type Clock, systemClock } from "../kernel/clock.ts";
import type { PeriodicTask } from "../kernel/every.ts";
import { divideReadBytes, readBytesOf } from "../kernel/in-flight-bytes.ts";
import type { Logger } from "../kernel/logger.ts";
import type { SealKeyRing } from "../kernel/seal/seal-key-ring.ts";
import type { OpenSource } from "../operations/operation-dependencies.ts";
import { createSharedAbortController } from "../outbox/work/shared-abort-controller.ts";
import type { EngineStores } from "../ports/engine-stores.ts";
import type { Project } from "../projects/define-project.ts";
import { reportInputs } from "./inputs/input-reporter.ts";
import type { ProjectSources } from "./inputs/project-sources.ts";

/** Delay before the first status report; by then the first read of an empty queue has usually ended. */
const FIRST_REPORT_MS = 1_500;

/** The intakes and dead-letter imports of an engine. */
export interface EngineIntakes {
  start(): void;
  /** Stop consuming. Messages that are being stored are still acknowledged. Idempotent. */
  stop(): Promise<void>;
  /** The status of each intake and dead-letter import, as this worker sees it. */
  reports(): readonly InputReport[];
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
}): EngineIntakes {
  const { project, stores, capture, keys, logger, clock = systemClock } = options;
  const readers = (project.intakes?.length ?? 0) + (project.deadLetterSources?.length ?? 0);
  const bytesMax = divideReadBytes(readBytesOf(options.limits?.inFlightBytesMax), readers);
  const parts = { project: project.name, lanes: stores.lanes, capture, clock, logger, bytesMax };
  const intakes = (project.intakes ?? []).map((intake) =>
    createIntake({ ...parts, intake, store: stores.intake }),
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
    const keyed = store && { name: open.source.name, queue: open.queue, keys, store, capture };
    const lanes = keyed ? joiningLanes(stores.lanes, keyed) : stores.lanes;
    imports.push(importDeadLetters({ ...open, ...parts, lanes, outcomes }, stopped.signal));
    if (keyed) imports.push(reconcileDeadLetters(keyed, logger, stopped.signal));
  };
  return {
    start() {
      if (reporter !== undefined) return;
      for (const intake of intakes) intake.start();
      for (const { name } of project.deadLetterSources ?? []) {
        const open = options.sources.find(name);
        if (open !== undefined) startSource(open);
      }
      const store = async () => stores.workers.reportInputs?.(reports());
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
  };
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
    scrub: (text) => capture.scrub(text, undefined, known),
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
    return no === 1 ? report : { ...report, name: `${report.name} (${no})` };
  });
}
