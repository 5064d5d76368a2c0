import type { Box, Point } from "../../../lib/geometry.ts";
import type { GraphItem } from "./fold-envelopes.ts";

export const BOX_HEIGHT = 42;
/** The height of the column headers above the first lane. */
export const HEAD_HEIGHT = 30;

/** The row that holds one service's envelopes. */
export interface Lane {
  readonly name: string;
  /** The machine and version (`payment v5`), or a note that the service has no chart. */
  readonly subtitles: readonly string[];
  readonly count: number;
  readonly y: number;
  readonly height: number;
}

export interface PlacedItem {
  readonly item: GraphItem;
  readonly box: Box;
  readonly prefix: string;
  readonly word: string;
  /** The time since the first envelope according to the timestamps, such as `6.20 s`. */
  readonly seconds: string;
  /** Text below the box: the reason for a dead letter, or that the envelope is expected. */
  readonly captions: readonly string[];
}

/** An arrow from a cause to its effect. */
export interface PlacedLink {
  readonly from: string;
  readonly to: string;
  readonly points: readonly Point[];
}

export interface ConversationLayout {
  readonly width: number;
  readonly height: number;
  readonly lanes: readonly Lane[];
  /** The x coordinate of each column's centre. */
  readonly hops: readonly number[];
  readonly items: readonly PlacedItem[];
  readonly links: readonly PlacedLink[];
}
