import { textWidth } from "../../../lib/text-width.ts";
import type { DrawnActivity } from "./envelope-activity.ts";
import type { GraphItem } from "./fold-envelopes.ts";
import { formatTimeOffset } from "./format-time-offset.ts";
import type { Causation } from "./read-causation.ts";

export const MESSAGE_HEIGHT = 34;
/** The height of the lifeline headers. */
export const LIFELINE_HEAD = 44;
/** The gap between the headers and the first message. */
const TOP = 10;

/** The vertical line of a service or machine. */
export interface Lifeline {
  readonly name: string;
  readonly subtitle: string;
  /** The x coordinate of the lifeline's centre. */
  readonly x: number;
}

/**
 * A message's status at a consumer. `taken` means that the consumption was recorded. `led-on` means that it is
 * inferred, because the consumer published an envelope caused by this message.
 */
export type Arrival = "taken" | "led-on" | "waiting" | "dead-letter";

/** One message, from its producer to its consumers. */
export interface MessageRow {
  readonly item: GraphItem;
  readonly y: number;
  readonly x: number;
  readonly arrivals: readonly {
    readonly lane: string;
    readonly x: number;
    readonly how: Arrival;
  }[];
  readonly words: string;
  readonly seconds: string;
  /** The horizontal space available for the message's label. */
  readonly labelX: number;
  readonly labelWidth: number;
}

export interface SequenceLayout {
  readonly width: number;
  readonly height: number;
  readonly lifelines: readonly Lifeline[];
  readonly rows: readonly MessageRow[];
}

const FIRST_X = 120;
const SPACING_MIN = 150;
const SPACING_MAX = 280;
/** The padding around a message's label. */
const PADDING = 30;
const FONT_PX = 11;
const GLYPH = 24;

/**
 * Lays out the sequence view, with each message in its own row after its cause. A message's consumers are read from its
 * activity. Until that has loaded, they are inferred from the producers of the messages that it caused.
 */
export function layoutSequence(
  items: readonly GraphItem[],
  { lanes, firstAtMs }: Pick<Causation, "lanes" | "firstAtMs">,
  activity: ReadonlyMap<string, DrawnActivity>,
): SequenceLayout {
  const inOrder = items.toSorted((a, b) => a.rank - b.rank);
  const effects = lanesOfEffects(inOrder);
  const arrivals = new Map(inOrder.map((item) => [item.id, arrivalsOf(item, activity, effects)]));
  const names = new Set<string>();
  for (const { id, lane } of inOrder) {
    names.add(lane);
    for (const arrival of arrivals.get(id) ?? []) names.add(arrival.lane);
  }
  const widest = inOrder.map(
    (item) => textWidth(messageLabel(item), "mono", FONT_PX) + PADDING + GLYPH,
  );
  const spacing = Math.ceil(
    widest.reduce((so, width) => Math.min(SPACING_MAX, Math.max(so, width)), SPACING_MIN),
  );
  const xOf = new Map([...names].map((name, at) => [name, FIRST_X + at * spacing]));
  return {
    width: FIRST_X + names.size * spacing,
    height: LIFELINE_HEAD + TOP + inOrder.length * MESSAGE_HEIGHT + MESSAGE_HEIGHT,
    lifelines: [...xOf].map(([name, x]) => ({
      name,
      x,
      subtitle: (lanes.get(name)?.subtitles ?? []).join(" "),
    })),
    rows: inOrder.map((item, at): MessageRow => {
      const x = xOf.get(item.lane) ?? FIRST_X;
      const to = (arrivals.get(item.id) ?? []).map(({ lane, how }) => ({
        lane,
        how,
        x: xOf.get(lane) ?? x,
      }));
      return {
        item,
        x,
        arrivals: to,
        y: LIFELINE_HEAD + TOP + at * MESSAGE_HEIGHT,
        words: messageLabel(item),
        seconds: item.kind === "gap" ? "" : formatTimeOffset(item.fromMs - firstAtMs),
        ...labelPosition(x, to, spacing),
      };
    }),
  };
}

function messageLabel({ kind, type, types, count }: GraphItem): string {
  if (kind === "gap") return count === 1 ? `not found ${type.slice(0, 8)}` : `${count} not found`;
  const what = types > 1 ? `${types} types` : type;
  return count > 1 ? `${count} × ${what}` : what;
}

/** The label goes right of the producer, or left of it if all consumers are on the left. */
function labelPosition(x: number, to: readonly { readonly x: number }[], spacing: number) {
  const isLeft = to.some((one) => one.x < x) && to.every((one) => one.x <= x);
  return {
    labelX: isLeft ? x - spacing + PADDING / 2 : x + PADDING / 2,
    labelWidth: spacing - PADDING,
  };
}

function lanesOfEffects(items: readonly GraphItem[]): ReadonlyMap<string, ReadonlySet<string>> {
  const lanes = new Map<string, Set<string>>();
  for (const { cause, lane, kind } of items) {
    if (cause === undefined || kind === "expected") continue;
    const known = lanes.get(cause) ?? new Set();
    lanes.set(cause, known.add(lane));
  }
  return lanes;
}

function arrivalsOf(
  item: GraphItem,
  activity: ReadonlyMap<string, DrawnActivity>,
  effects: ReadonlyMap<string, ReadonlySet<string>>,
): readonly { readonly lane: string; readonly how: Arrival }[] {
  const known = new Map<string, Arrival>();
  for (const lane of effects.get(item.id) ?? []) known.set(lane, "led-on");
  if (item.kind === "envelope" && item.first) {
    const own = activity.get(item.first.seq);
    for (const { machineId } of own?.taken ?? []) known.set(machineId, "taken");
    const { status, consumers = [] } = item.first;
    if (status !== "recorded") for (const consumer of consumers) known.set(consumer, status);
  }
  return [...known].map(([lane, how]) => ({ lane, how }));
}
