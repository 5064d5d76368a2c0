import type { ChartLayout } from "../layout/chart-layout.ts";

/** The largest zoom at which a small chart opens to fill its canvas. */
export const CHART_FIT_MAX = 1.4;

const HEIGHT_MIN = 220;
/**
 * The maximum canvas height: the space that is left in a 900 px window below an instance's title, diagnosis and
 * summary.
 */
const HEIGHT_MAX = 460;

/** Sizes the canvas to the chart's height at full width, within limits. */
export function canvasStyle({ width, height }: Pick<ChartLayout, "width" | "height">) {
  const limited = (px: number) => Math.ceil(Math.min(HEIGHT_MAX, Math.max(HEIGHT_MIN, px)));
  return {
    aspectRatio: width / height,
    minHeight: limited(height),
    maxHeight: limited(height * CHART_FIT_MAX),
  } as const;
}
