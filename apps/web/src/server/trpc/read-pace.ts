const DEFAULT_INTERVAL_MS = 250;

/**
 * The minimum interval between reads, in ms, for procedures that do not use the default. Each value matches the refetch
 * interval of the pages that call the procedure; keep the two in sync.
 */
const PACE_MS: Readonly<Record<string, number>> = {
  "asyncapi.changes": 2_000,
  "asyncapi.eventType": 5_000,
  "asyncapi.example": 2_000,
  "asyncapi.get": 2_000,
  "asyncapi.list": 2_000,
  "asyncapi.traffic": 2_000,
  "asyncapi.types": 2_000,
  "asyncapi.generatedTypes": 2_000,
  "audit.facets": 500,
  "audit.list": 500,
  "audit.verification": 5_000,
  "choreography.get": 2_000,
  "choreography.inProgress": 2_000,
  "choreography.path": 1_000,
  "choreography.process": 2_000,
  "choreography.quiet": 2_000,
  "conversations.get": 1_000,
  "conversations.list": 5_000,
  "deadLetters.causes": 500,
  "deadLetters.facets": 500,
  "deadLetters.list": 500,
  "failedSagas.retrying": 1_000,
  "incidents.list": 1_000,
  "instances.facets": 2_000,
  "instances.list": 500,
  "machines.get": 2_000,
  "machines.report": 10_000,
  "overview.get": 1_000,
  "pipes.get": 1_000,
  "services.list": 1_000,
  "shell.counts": 1_000,
};

/** The minimum interval between reads of a procedure with the same input, for any number of callers. */
export function readEveryMs(path: string): number {
  return PACE_MS[path] ?? DEFAULT_INTERVAL_MS;
}
