import type { StepResult } from "../../instances/step-result.ts";
import type { JsonObject, JsonValue } from "../../kernel/json.ts";
import { type SagaRun, waitRevisionsOf } from "../../ports/saga-snapshot.ts";
import type { SagaModel } from "../../sagas/saga-model.ts";
import { hasResult } from "../../sagas/saga-state.ts";

/** The events of operator actions that replace the snapshot with an earlier one, which has its own `waitRevisions`. */
const RESTORING_EVENTS: readonly string[] = ["operator.rewind", "operator.resume"];

/** A saga's new snapshot with its `waitRevisions`. A first run stores none, because each of its waits takes one event. */
export function withWaitRevisions(
  saga: SagaModel,
  snapshot: JsonValue,
  before: JsonValue | undefined,
  { exited }: StepResult,
  { run, revision, event }: { run: SagaRun | undefined; revision: number; event: string },
): JsonValue {
  if (run?.number === 1) return snapshot;
  const taken = saga.steps
    .filter(({ kind, compensation }) => kind === "wait" && compensation !== undefined)
    .filter(({ name, state }) => exited.includes(state) && hasResult(snapshot, name))
    .map(({ name }) => [name, revision]);
  const earlier = waitRevisionsOf(RESTORING_EVENTS.includes(event) ? snapshot : before);
  if (earlier === undefined && taken.length === 0) return snapshot;
  const waitRevisions = { ...earlier, ...Object.fromEntries(taken) };
  return { ...(snapshot as JsonObject), waitRevisions };
}
