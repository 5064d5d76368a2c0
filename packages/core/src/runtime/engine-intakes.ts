import type { LetterCapture } from "../dead-letters/capture.ts";
import { importDeadLetters } from "../intake/import-dead-letters.ts";
import { createIntake } from "../intake/intake.ts";
import { type Clock, systemClock } from "../kernel/clock.ts";
import type { Logger } from "../kernel/logger.ts";
import type { EngineStores } from "../ports/engine-stores.ts";
import type { Project } from "../projects/define-project.ts";
import type { ProjectSources } from "./project-sources.ts";

/** The intakes and dead-letter imports of an engine. */
export interface EngineIntakes {
  start(): void;
  /** Takes nothing more; what is being recorded is acknowledged. May be repeated. */
  stop(): Promise<void>;
}

export function createEngineIntakes(options: {
  readonly project: Project;
  readonly stores: Pick<EngineStores, "intake" | "lanes">;
  readonly sources: ProjectSources;
  readonly capture: LetterCapture;
  readonly logger: Logger;
  readonly clock?: Clock;
}): EngineIntakes {
  const { project, stores, capture, logger, clock = systemClock } = options;
  const intakes = (project.intakes ?? []).map((intake) =>
    createIntake({
      ...{ project: project.name, intake, store: stores.intake, lanes: stores.lanes },
      ...{ capture, clock, logger },
    }),
  );
  const stopped = new AbortController();
  let imports: readonly Promise<void>[] | undefined;
  const startImport = (name: string): Promise<void>[] => {
    const open = options.sources.find(name);
    if (open === undefined || open.source.paused) return [];
    const parts = { project: project.name, lanes: stores.lanes, capture, clock, logger };
    return [importDeadLetters({ ...open, ...parts }, stopped.signal)];
  };
  return {
    start() {
      for (const intake of intakes) intake.start();
      imports ??= (project.deadLetterSources ?? []).flatMap(({ name }) => startImport(name));
    },
    async stop() {
      stopped.abort();
      await Promise.all([...intakes.map((intake) => intake.stop()), ...(imports ?? [])]);
    },
  };
}
