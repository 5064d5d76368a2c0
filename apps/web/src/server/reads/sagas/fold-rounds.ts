import {
  namedStepsOf,
  type RoundStanding,
  type SagaModel,
  stepsBetweenRounds,
} from "@sagascope/core/internal/sagas";
import { isIn } from "./run-records.ts";
import type { Activity, StepRun } from "./saga-run.ts";

interface Position {
  readonly states: readonly string[];
  readonly isActive: boolean;
}

/** One entry for each step that the author named. What runs between a step's rounds becomes part of that step. */
export function foldRounds(
  saga: SagaModel,
  runs: readonly StepRun[],
  { states, isActive }: Position,
  roundOf: (step: string) => RoundStanding | undefined,
): readonly StepRun[] {
  const byName = new Map(runs.map((run) => [run.name, run]));
  return namedStepsOf(saga).flatMap(({ name }): StepRun | readonly StepRun[] => {
    const own = byName.get(name);
    if (own === undefined) return [];
    const round = ["pending", "notRun", "skipped"].includes(own.status) ? undefined : roundOf(name);
    if (!round?.isBetween) return round ? { ...own, round } : own;
    const { notify, wait } = stepsBetweenRounds(saga, name);
    const [notified, waited] = [notify, wait].map((step) => step && byName.get(step.name));
    const between = {
      ...own,
      round,
      attempts: 0,
      error: undefined,
      notification: activityOf(notified),
    };
    if (isActive && isIn(states, wait?.state))
      return { ...between, dueAt: waited?.dueAt, awaitedEvent: wait?.events[0] };
    return waited?.status === "failed" ? { ...between, error: waited.error } : between;
  });
}

function activityOf(run: StepRun | undefined): Activity | undefined {
  return (
    run && {
      status: run.status,
      attempts: run.attempts,
      error: run.error,
      dueAt: run.dueAt,
      awaitedService: run.awaitedService,
    }
  );
}
