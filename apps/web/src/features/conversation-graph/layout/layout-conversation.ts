import { formatPlural } from "../../../lib/format-number.ts";
import { textWidth } from "../../../lib/text-width.ts";
import {
  BOX_HEIGHT,
  type ConversationLayout,
  type Lane,
  type PlacedItem,
} from "./conversation-layout.ts";
import { typeParts } from "./envelope-facts.ts";
import type { GraphItem } from "./fold-envelopes.ts";
import { formatTimeOffset } from "./format-time-offset.ts";
import { linksOf } from "./link-routes.ts";
import { type PlacedRow, placeRows } from "./place-rows.ts";
import type { Causation } from "./read-causation.ts";

const WIDTH_MIN = 110;
/** A long namespace is cut early. Only the last word, which distinguishes the types, widens the boxes further. */
const PREFIX_WIDTH_MAX = 158;
const WIDTH_MAX = 340;
const BOX_PADDING = 18;
const LEFT = 14;
/** The space between columns, for arrows and a collapsed box's marker. */
const GUTTER = 27;
/** The extra gutter width for each additional arrow that bends in it. */
const TRACK = 8;

/**
 * Lays out the graph view, with one lane per service and one column per causation hop. A box goes in the same row as
 * its cause if that position is free. Pure.
 */
export function layoutConversation(
  items: readonly GraphItem[],
  { lanes, firstAtMs }: Pick<Causation, "lanes" | "firstAtMs">,
): ConversationLayout {
  const described = items.map((item) => ({ item, ...describe(item, firstAtMs) }));
  const rows = placeRows(described);
  const width = boxWidth(described);
  const { tracks, trackOf } = linksOf(items, rows.rowOf);
  const columns = columnsOf(items, width, tracks);
  const placed = described.map((one): PlacedItem => {
    const row = rows.rowOf(one.item.id);
    const x = columns.xOf(one.item.hop);
    return { ...one, box: { x, y: row.y, width, height: BOX_HEIGHT } };
  });
  const byId = new Map(placed.map((one) => [one.item.id, one]));
  return {
    width: columns.width,
    height: rows.height,
    lanes: lanesOf(rows.lanes, lanes),
    hops: columns.middles,
    items: placed,
    links: placed.flatMap(({ item, box }) => {
      const cause = item.cause === undefined ? undefined : byId.get(item.cause);
      if (!cause) return [];
      const from = { x: cause.box.x + width, y: cause.box.y + BOX_HEIGHT / 2 };
      const to = { x: box.x, y: box.y + BOX_HEIGHT / 2 };
      const bend = columns.trackX(cause.item.hop, trackOf(cause.item.id));
      return [{ from: cause.item.id, to: item.id, points: wayOf(from, to, bend) }];
    }),
  };
}

function wayOf(
  from: { readonly x: number; readonly y: number },
  to: { readonly x: number; readonly y: number },
  bend: number,
) {
  if (from.y === to.y) return [from, to];
  return [from, { x: bend, y: from.y }, { x: bend, y: to.y }, to];
}

function describe(item: GraphItem, firstAtMs: number): Omit<PlacedItem, "item" | "box"> {
  if (item.kind === "gap") {
    return { prefix: "not found", word: item.type, seconds: "", captions: [] };
  }
  const parts = typeLabel(item);
  if (item.kind === "expected") return { ...parts, seconds: "", captions: ["expected next"] };
  return {
    ...parts,
    seconds: formatTimeOffset(item.fromMs - firstAtMs),
    captions: captionsOf(item),
  };
}

function typeLabel(item: GraphItem): Pick<PlacedItem, "prefix" | "word"> {
  if (item.types <= 1) return typeParts(item.type);
  return { prefix: formatPlural(item.types, "type"), word: formatPlural(item.count, "envelope") };
}

function captionsOf({ kind, deadCount, dead, status, laterFailure }: GraphItem): readonly string[] {
  if (status !== "dead-letter") return laterFailure ?? [];
  const count = kind === "stack" ? formatPlural(deadCount, "dead letter") : "dead letter";
  const attempts =
    kind === "envelope" && dead?.attempts ? `, ${formatPlural(dead.attempts, "attempt")}` : "";
  // The box is in its producer's lane, so the caption names the consumer that failed.
  const consumer = dead?.consumers?.[0];
  return [
    `${consumer ? `${consumer}: ` : ""}${count}${attempts}`,
    ...(dead?.error ? [dead.error] : []),
  ];
}

function boxWidth(described: readonly Omit<PlacedItem, "item" | "box">[]): number {
  const wanted = described.map(
    ({ prefix, word, seconds }) =>
      BOX_PADDING +
      Math.max(
        Math.min(PREFIX_WIDTH_MAX, textWidth(prefix, "mono", 10.5)),
        textWidth(word, "name", 12) + textWidth(seconds, "label", 10) + 4,
      ),
  );
  return Math.ceil(Math.min(WIDTH_MAX, Math.max(WIDTH_MIN, ...wanted)));
}

function columnsOf(items: readonly GraphItem[], width: number, tracks: readonly number[]) {
  const count = Math.max(0, ...items.map(({ hop }) => hop)) + 1;
  const xs: number[] = [];
  let x = LEFT;
  for (let hop = 0; hop < count; hop++) {
    xs.push(x);
    x += width + GUTTER + Math.max(0, (tracks[hop] ?? 1) - 1) * TRACK;
  }
  return {
    xOf: (hop: number) => xs[hop] ?? LEFT,
    trackX: (hop: number, track: number) => (xs[hop] ?? LEFT) + width + GUTTER / 2 + track * TRACK,
    middles: xs.map((left) => left + width / 2),
    width: x,
  };
}

function lanesOf(rows: readonly PlacedRow[], known: Causation["lanes"]): readonly Lane[] {
  return rows.map(({ lane, y, height }) => {
    const { subtitles = [], count = 0 } = known.get(lane) ?? {};
    return { name: lane, subtitles, count, y, height };
  });
}
