// `sagascope/core/charts`: parses charts and reads their events. Browser-safe.
export type {
  Chart,
  ChartAction,
  ChartGuard,
  ChartInitial,
  ChartInvoke,
  ChartState,
  ChartTransition,
} from "./chart.ts";
export { consumedEventsOf } from "./consumed-events.ts";
export { DEAD_LETTER_TAG } from "./dead-letter-tag.ts";
export { type ChartProblem, InvalidChartError } from "./errors.ts";
export { parseChart } from "./parse-chart.ts";
export { type PublicationSpec, publicationsOf } from "./publications.ts";
export { PUBLISH_TAG } from "./publish-declaration.ts";
