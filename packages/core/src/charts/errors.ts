import { SagascopeError } from "../kernel/errors.ts";

/** A validation problem in a chart, with its location. */
export interface ChartProblem {
  /** The path in the normalised chart, for example `states.pay.on.PAID[0].target`; empty for the chart itself. */
  readonly path: string;
  readonly problem: string;
}

const PROBLEMS_SHOWN_MAX = 10;

/** A chart or its logic is invalid, and was not loaded. */
export class InvalidChartError extends SagascopeError {
  readonly code = "INVALID_CHART";
  readonly fault = "caller";
  /** Path of the first problem. */
  readonly path: string;
  /** All problems, in document order. */
  readonly problems: readonly ChartProblem[];

  constructor(chartId: string | undefined, problems: readonly ChartProblem[]) {
    super(describe(chartId, problems));
    this.path = problems[0]?.path ?? "";
    this.problems = problems;
  }
}

function describe(chartId: string | undefined, problems: readonly ChartProblem[]): string {
  return `chart${chartId === undefined ? "" : ` '${chartId}'`} is invalid: ${problemsText(problems)}`;
}

/** Format the first few problems on one line, each with its path. */
export function problemsText(problems: readonly ChartProblem[]): string {
  const shown = problems
    .slice(0, PROBLEMS_SHOWN_MAX)
    .map(({ path, problem }) => (path === "" ? problem : `${path}: ${problem}`));
  const hidden = problems.length - shown.length;
  const rest = hidden > 0 ? `; and ${hidden} more` : "";
  return `${shown.join("; ")}${rest}`;
}
