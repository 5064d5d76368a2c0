import type { GlyphName } from "./glyph-shapes.tsx";

/** A state's colour. `plain` is the text colour on a neutral surface. */
export type Tone = "plain" | "faint" | "blue" | "green" | "red" | "violet" | "amber" | "teal";

/** The style of a state's box in a chart. Widths and dashes are defined in `chart.css`. */
export type Outline =
  | "rest"
  | "visited"
  | "active"
  | "compensating"
  | "compensated"
  | "failed"
  | "possible"
  | "done"
  | "unreachable"
  | "waiting"
  | "warning"
  | "taken"
  | "expected";

interface StateAppearance {
  readonly label: string;
  readonly tone: Tone;
  readonly glyph: GlyphName;
  readonly outline: Outline;
  /** Whether a node in this state shows the token that marks the current position. */
  readonly token?: true;
  /** Whether a node in this state has a double border, like a final state. */
  readonly double?: true;
}

/** The label, colour, icon and outline of each state, shared by charts, lists, timelines and the palette. */
export const STATES = {
  rest: { label: "Not visited", tone: "faint", glyph: "instances", outline: "rest" },
  active: { label: "Active", tone: "blue", glyph: "st-active", outline: "active", token: true },
  visited: { label: "Visited", tone: "plain", glyph: "st-visited", outline: "visited" },
  failed: { label: "Failed", tone: "red", glyph: "st-failed", outline: "failed" },
  compensating: {
    label: "Compensating",
    tone: "violet",
    glyph: "st-compensating",
    outline: "compensating",
    token: true,
  },
  compensated: {
    label: "Compensated",
    tone: "violet",
    glyph: "st-compensated",
    outline: "compensated",
  },
  possible: { label: "Possible next", tone: "blue", glyph: "st-possible", outline: "possible" },
  unreachable: {
    label: "Unreachable now",
    tone: "faint",
    glyph: "st-unreachable",
    outline: "unreachable",
  },
  waiting: {
    label: "Waiting",
    tone: "teal",
    glyph: "st-waiting",
    outline: "waiting",
    token: true,
  },
  done: { label: "Done", tone: "green", glyph: "st-done", outline: "done", double: true },
  dead: { label: "Dead letter", tone: "red", glyph: "st-dead", outline: "failed", double: true },
  retrying: { label: "Retrying", tone: "amber", glyph: "replay", outline: "warning", token: true },
  stuck: { label: "Stuck", tone: "amber", glyph: "st-stuck", outline: "warning", token: true },
  overdue: {
    label: "Overdue",
    tone: "amber",
    glyph: "st-overdue",
    outline: "warning",
    token: true,
  },
} as const satisfies Record<string, StateAppearance>;

export type StateName = keyof typeof STATES;

export function stateStyle(state: StateName): StateAppearance {
  return STATES[state];
}

export const TONE_TEXT = {
  plain: "text-ink-2",
  faint: "text-ink-3",
  blue: "text-blue",
  green: "text-green",
  red: "text-red",
  violet: "text-violet",
  amber: "text-amber",
  teal: "text-teal",
} as const satisfies Record<Tone, string>;

/** A chip's text, background and outline classes for each tone. */
export const TONE_CHIP = {
  plain: "text-ink-2 bg-surface-2 inset-ring-line-strong",
  faint: "text-ink-2 bg-surface-2 inset-ring-line",
  blue: "text-blue bg-blue-tint inset-ring-blue-line",
  green: "text-green bg-green-tint inset-ring-green-line",
  red: "text-red bg-red-tint inset-ring-red-line",
  violet: "text-violet bg-violet-tint inset-ring-violet-line",
  amber: "text-amber bg-amber-tint inset-ring-amber-line",
  teal: "text-teal bg-teal-tint inset-ring-teal-line",
} as const satisfies Record<Tone, string>;
