/** The chart-drawing feature's exports for the rest of the console. */
export { prepareElk as prepareLayouts } from "../../lib/elk/elk-engine.ts";
export { NO_MARKS } from "./marks/chart-marks.ts";
export { marksOf } from "./marks/marks-of.ts";
export { onlyHere } from "./marks/only-here.ts";
export { plannedMarks } from "./marks/planned-marks.ts";
export { withAttention } from "./marks/with-attention.ts";
export { ChartCard } from "./view/chart-card.tsx";
export { ChartDrawing } from "./view/chart-drawing.tsx";
