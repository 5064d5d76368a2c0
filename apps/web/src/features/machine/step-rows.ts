import {
  betweenStepsOf,
  type ModelStep,
  namedStepsOf,
  SAGA_STATES,
  type SagaModel,
} from "@sagascope/core/internal/sagas";
import type { StepMark, StepMarks } from "@/components/saga/step-marks.ts";
import { kindStyle } from "@/components/saga/step-styles.ts";
import { formatCount, formatKnownCount } from "@/lib/format-number.ts";
import type { Machine, StateRow } from "./state-rows.ts";

export type RowFilter = {
  readonly state: string;
  readonly endedBy?: string | undefined;
  readonly unknownAt?: string;
};

const STOP_LABELS = {
  failedCompensation: "undo failed",
  unknownOutcome: "outcome unknown",
} as const;

/** Split the rows of a saga's endings, so that failed compensations and unknown outcomes have rows at their steps. */
export function withStops(rows: readonly StateRow[], stops: Machine["stops"]): readonly StateRow[] {
  return rows.flatMap((row) => {
    const own = stops.filter(({ path }) => path === row.path);
    const atSteps = own.reduce((total, { letters }) => total + letters, 0);
    const label = row.path === SAGA_STATES.compensationFailed ? "undo failed" : undefined;
    return [
      { ...row, label, name: undefined, letters: Math.max(0, row.letters - atSteps) },
      ...own.map((stop) => ({
        ...row,
        stop,
        label: `${stop.step}, ${STOP_LABELS[stop.kind]}`,
        name: undefined,
        letters: stop.letters,
      })),
    ];
  });
}

/** The rows of a step, its backoff, the states between its rounds, its compensation and its stops, named after the step. */
function rowsOfStep(step: ModelStep, rows: readonly StateRow[]): readonly StateRow[] {
  const between = step.rounds ? betweenStepsOf(step.state) : undefined;
  const labels = [
    [step.state, step.name],
    [step.retryState, `${step.name}, between attempts`],
    [between?.notify, `${step.name}, notifying`],
    [between?.wait, `${step.name}, between rounds`],
    [step.compensation?.state, `${step.name}, undoing`],
  ];
  const ofStates = labels.flatMap(([path, label]) =>
    rows
      .filter((row) => row.path === path)
      .map((row) => ({ ...row, label, name: path === step.state ? step.name : undefined })),
  );
  return [...ofStates, ...rows.filter(({ stop }) => stop?.step === step.name)];
}

function needingOperator({ stop, letters }: StateRow): number {
  return (stop?.ended ?? 0) + letters;
}

/** A saga's table: its steps, its start and endings, and the states of other versions. Unused extra rows are omitted. */
export function stepRowsOf({ steps }: SagaModel, rows: readonly StateRow[]): readonly StateRow[] {
  const isUsed = (row: StateRow): boolean => row.active + needingOperator(row) > 0;
  const isOutsideSteps = ({ path, isDrawn, isContainer, stop }: StateRow): boolean =>
    stop
      ? !steps.some(({ name }) => name === stop.step)
      : !isDrawn || (!isContainer && !path.includes("."));
  return [
    ...namedStepsOf({ steps }).flatMap((step) =>
      rowsOfStep(step, rows).filter((row, at) => at === 0 || isUsed(row)),
    ),
    ...rows.filter((row) => isOutsideSteps(row) && isUsed(row)),
  ];
}

/** The instance filter for a row. All failed compensations end in one state, so their events tell the steps apart. */
export function filterOfRow({ path, stop }: StateRow): RowFilter {
  if (stop?.kind === "unknownOutcome") return { state: path, unknownAt: stop.step };
  return { state: path, endedBy: stop?.events?.join("\n") };
}

/** The state of a step that holds the most sagas in flight, or else the most that need an operator. */
export function fullestState(step: ModelStep, rows: readonly StateRow[]): RowFilter {
  const [row] = rowsOfStep(step, rows).toSorted(
    (one, other) => other.active - one.active || needingOperator(other) - needingOperator(one),
  );
  return row ? filterOfRow(row) : { state: step.state };
}

/** Marks each step with the sagas that are at it, and their open dead letters. */
export function stepHeatOf(
  { steps }: SagaModel,
  rows: readonly StateRow[],
  atLeast: Machine["isLowerBound"],
): StepMarks {
  return new Map(
    namedStepsOf({ steps }).map((step): [string, StepMark] => {
      const sum = (field: "active" | "letters"): number =>
        rowsOfStep(step, rows).reduce((total, row) => total + row[field], 0);
      const [active, letters] = [sum("active"), sum("letters")];
      const failed = rowsOfStep(step, rows).find(({ stop }) => stop?.kind === "failedCompensation");
      const label = formatKnownCount(letters, atLeast.letters);
      const words = `open dead letters: ${label}`;
      const mark: StepMark = {
        ...kindStyle(step),
        tone: "plain",
        ...(failed && {
          label: `${formatCount(failed.stop?.ended ?? 0)} not undone`,
          tone: "red",
          compensationTone: "red",
          isProminent: true,
        }),
        ...(active > 0 && {
          label: `${formatCount(active)} here`,
          tone: "blue",
          isProminent: true,
        }),
        ...(letters > 0 && { counter: { label, words, tone: "red", glyph: "st-dead" } }),
      };
      return [step.name, mark];
    }),
  );
}
