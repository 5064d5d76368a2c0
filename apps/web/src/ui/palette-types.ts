import type { GlyphName } from "./glyph-shapes.tsx";
import type { Tone } from "./state-table.ts";

/** A search result or an action in the command palette. */
export interface PaletteItem {
  readonly id: string;
  readonly title: string;
  /** Muted monospace text beside the title, such as a correlation id. */
  readonly code?: string;
  readonly subtitle?: string;
  readonly glyph: GlyphName;
  readonly tone?: Tone;
  /** Text at the end of the row: "active", "yesterday". */
  readonly aside?: string;
  /** A time to show below `aside`. */
  readonly at?: Date | undefined;
  /** A keyboard shortcut that selects the item directly: "Alt D". */
  readonly keys?: string;
  readonly href: string;
}

export interface PaletteGroup {
  readonly title: string;
  /** Text at the end of the heading: "business key", "1 of 5". */
  readonly note?: string;
  readonly items: readonly PaletteItem[];
  /** Whether an item matches the query exactly, rather than by its beginning or its text. */
  readonly hasExact?: boolean;
  /** Whether there are more matches than its items. */
  readonly hasMore?: boolean;
}

export interface PaletteResults {
  readonly groups: readonly PaletteGroup[];
  /** The number of matches that are listed. A group may have more. */
  readonly found: number;
  readonly tookMs?: number;
  /** Why there may be no matches. */
  readonly emptyHint?: string | undefined;
}

/** The user's pinned items, shown while the search field is empty. */
export interface PalettePins {
  readonly groups: readonly PaletteGroup[];
  /** The error, if the pins could not be loaded. */
  readonly failed?: string;
  /** Whether the item is pinned; `undefined` if it cannot be pinned. */
  readonly isPinned: (item: PaletteItem) => boolean | undefined;
  readonly toggle: (item: PaletteItem) => void;
}

/** Results from other consoles. They arrive after this console's results. */
export interface PaletteSiblings {
  readonly groups: readonly PaletteGroup[];
  /** Notes on other consoles whose search is pending, has failed or found nothing. */
  readonly notes: readonly { readonly text: string; readonly isWarning: boolean }[];
  readonly busy: boolean;
}
