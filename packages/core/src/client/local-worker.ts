// The client's side of the hand-over with a worker in its process.

import { checkIndexable } from "../envelope/check-indexable.ts";
import type { JsonObject } from "../kernel/json.ts";
import { toJsonValue } from "../kernel/to-json-value.ts";
import type { HandOver, TakeStart } from "../ports/hand-over.ts";
import type { StepCommit } from "../ports/step-commit.ts";
import type { ClientStore, InstanceReading } from "./client-store.ts";

/** How long a commit counts as proof that the worker is running an instance. An operator or a takeover can end that unseen. */
const RUNNING_MS = 250;
const RUNNING_MAX = 10_000;

/** Offer each start to the worker first, and publish it unless the worker has committed it. */
export function handingStartsOver(
  store: ClientStore,
  findWorker: () => TakeStart | undefined,
): ClientStore {
  return {
    ...store,
    async publishStart(key, envelope, transaction) {
      if (transaction !== undefined) return store.publishStart(key, envelope, transaction);
      checkIndexable(envelope);
      const outcome = await findWorker()?.(key, envelope);
      if (outcome?.kind === "started") return false;
      const wasKnown = await store.publishStart(key, envelope);
      // This very start may have created the instance, so neither answer is certain.
      if (wasKnown && outcome?.kind === "unknown") throw outcome.error;
      return wasKnown;
    },
  };
}

/** What the worker's commits reveal about instances, which are named `<machine>/<subject>`. */
export interface LocalProgress {
  /** Whether the worker has just started a call of the instance, and so will report its next commit. */
  isRunning(name: string): boolean;
  close(): void;
}

/**
 * Follow the worker's commits.
 *
 * @param onRest - called when an instance may have settled. `read` is given only if it has completed, because any other
 *   outcome may have a dead letter to report.
 * @param onCommit - called after each commit
 */
export function followCommits(
  { listeners }: HandOver,
  onRest: (name: string, read: (() => InstanceReading) | undefined) => void,
  onCommit: (name: string) => void,
): LocalProgress {
  const runningUntilMs = new Map<string, number>();
  const listener = (commit: StepCommit): void => {
    const { machineId, subject, instance, effects, deadLetters } = commit;
    const name = `${machineId}/${subject}`;
    onCommit(name);
    const isCalling = effects.some(({ isQueued }) => !isQueued);
    if (instance?.status === "active" && isCalling && deadLetters.length === 0) {
      if (runningUntilMs.size >= RUNNING_MAX) runningUntilMs.clear();
      runningUntilMs.set(name, performance.now() + RUNNING_MS);
      return;
    }
    const wasRunning = runningUntilMs.delete(name);
    if (instance?.phase === "completed") onRest(name, () => readingOf(instance));
    else if (wasRunning) onRest(name, undefined);
  };
  listeners.add(listener);
  return {
    isRunning: (name) => performance.now() < (runningUntilMs.get(name) ?? 0),
    close: () => void listeners.delete(listener),
  };
}

/** The instance as the database would return it. */
function readingOf({
  status,
  phase,
  states,
  snapshot,
}: NonNullable<StepCommit["instance"]>): InstanceReading {
  // A frozen context is plain JSON already, and can be large.
  const { context } = snapshot as JsonObject;
  const shared = Object.isFrozen(context) && context ? { context } : undefined;
  const rest = toJsonValue(
    { ...(snapshot as JsonObject), ...(shared && { context: null }) },
    Number.POSITIVE_INFINITY,
  );
  const instance = { status, phase, states, snapshot: { ...(rest as JsonObject), ...shared } };
  return { instance, blocker: undefined };
}
