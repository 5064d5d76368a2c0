import type { ChartLayout } from "../layout/chart-layout.ts";

/** The largest zoom at which a small chart opens to fill its canvas. */
export const CHART_FIT_MAX = 1.4;

const HEIGHT_MIN = 220;
/** What a window of 900 px has left under an instance's title, diagnosis and summary. */
const HEIGHT_MAX = 460;

/** A canvas as high as its chart is when it fills the width, within limits. */
export function canvasStyle({ width, height }: Pick<ChartLayout, "width" | "height">) {
  const limited = (px: number) => Math.ceil(Math.min(HEIGHT_MAX, Math.max(HEIGHT_MIN, px)));
  return {
    aspectRatio: width / height,
    minHeight: limited(height),
    maxHeight: limited(height * CHART_FIT_MAX),
  } as const;
}
