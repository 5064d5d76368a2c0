import type { GraphState } from "@sagascope/core/internal/charts";
import { textWidth } from "../../../lib/text-width.ts";

/** Height of a line of an arrow's label. */
export const LABEL_LINE = 14;

/** The left offset of a node's text, after its icon. */
const TEXT_LEFT = 29;

const NAME_PX = 12;
/** The font size used to measure monospace text. It is drawn at 11 px, but font hinting can round each glyph up. */
const MONO_PX = 11.5;
const LABEL_PX = 11;
const RIGHT = 9;
/** Wide enough for `since 12:31:05`. */
const WIDTH_MIN = 92;
/** The minimum width of a state that calls a service: enough for `attempt 2 of 3` or the start of an error message. */
const CALLING_WIDTH_MIN = 104;
const WIDTH_MAX = 260;
const FINAL_WIDTH_MIN = 80;
const FINAL_RIGHT = 12;
const INVOKE_LINE = 16;
const INVOKES_SHOWN = 2;

/** The size needed for a state's name, services and one status line. Containers are sized by their contents instead. */
export function nodeSize(
  state: Pick<GraphState, "kind" | "name" | "invokes" | "afters">,
  services: readonly string[],
): {
  readonly width: number;
  readonly height: number;
} {
  if (state.kind === "history") return { width: 26, height: 26 };
  const name = textWidth(state.name, "name", NAME_PX);
  if (state.kind === "final") {
    return { width: even(Math.max(FINAL_WIDTH_MIN, TEXT_LEFT + name + FINAL_RIGHT)), height: 40 };
  }
  const text = Math.max(name, ...services.map((line) => textWidth(line, "mono", MONO_PX)));
  const least = state.invokes.length > 0 ? CALLING_WIDTH_MIN : WIDTH_MIN;
  const width = even(Math.min(WIDTH_MAX, Math.max(least, TEXT_LEFT + text + RIGHT)));
  const lines = Math.min(INVOKES_SHOWN, services.length);
  const pill = state.afters.length > 0;
  return {
    width,
    height: 44 + lines * INVOKE_LINE + (pill ? 12 : 0),
  };
}

export function labelWidth(line: string): number {
  return Math.ceil(textWidth(line, "label", LABEL_PX)) + 2;
}

function even(value: number): number {
  return Math.ceil(value / 2) * 2;
}
