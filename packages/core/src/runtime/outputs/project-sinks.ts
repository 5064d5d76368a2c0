import { type BatchResult, callResultHook } from "../../dispatcher/batches/batch-result.ts";
import type { Logger } from "../../kernel/logger.ts";
import type { Project } from "../../projects/define-project.ts";
import { createDirectSink, type DirectSink } from "./direct-sink.ts";

/** Combine a project's direct sinks into one sink, which then also calls `hook`, if given. */
export function createProjectSinks(
  { directSinks = [] }: Project,
  logger: Logger,
  hook?: (result: BatchResult) => void,
): DirectSink {
  const sinks = directSinks.map((definition) => createDirectSink({ ...definition, logger }));
  return {
    onResult(result) {
      for (const sink of sinks) sink.onResult(result);
      callResultHook(hook, logger, result);
    },
    async settled() {
      await Promise.all(sinks.map((sink) => sink.settled()));
    },
  };
}
