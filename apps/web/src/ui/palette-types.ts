import type { GlyphName } from "./glyph-shapes.tsx";
import type { Tone } from "./state-table.ts";

/** One thing that was found, or one thing to do. */
export interface PaletteItem {
  readonly id: string;
  readonly title: string;
  /** A quieter second name beside the title, in Mono: a correlation id. */
  readonly code?: string;
  readonly subtitle?: string;
  readonly glyph: GlyphName;
  readonly tone?: Tone;
  /** A word at the end of the line: "active", "yesterday". */
  readonly aside?: string;
  /** Keys that take it at once: "Alt D". */
  readonly keys?: string;
  readonly href: string;
}

/** Items of one kind. */
export interface PaletteGroup {
  readonly title: string;
  /** A word at the end of the heading: "business key", "1 of 5". */
  readonly note?: string;
  readonly items: readonly PaletteItem[];
}

/** What a search answers. */
export interface PaletteResults {
  readonly groups: readonly PaletteGroup[];
  /** How many there are in all, which may be more than are shown. */
  readonly found: number;
  readonly tookMs?: number;
}

/** What a person keeps at hand: shown before anything is typed. */
export interface PalettePins {
  readonly groups: readonly PaletteGroup[];
  /** Why they could not be read. */
  readonly failed?: string;
  /** Whether an item is pinned; `undefined` for what cannot be. */
  readonly isPinned: (item: PaletteItem) => boolean | undefined;
  readonly toggle: (item: PaletteItem) => void;
}

/** What other consoles found. It arrives after this console's results, and is listed below them. */
export interface PaletteSiblings {
  readonly groups: readonly PaletteGroup[];
  /** Which of them are pending, failed or found nothing. */
  readonly notes: readonly { readonly text: string; readonly isWarning: boolean }[];
  readonly busy: boolean;
}
