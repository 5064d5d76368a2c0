import type { GlyphName } from "../../ui/glyph-shapes.tsx";

/** A page that the navigation leads to. */
export interface NavEntry {
  readonly href: string;
  readonly label: string;
  readonly glyph: GlyphName;
  /** The key that opens this page when pressed after `g`. */
  readonly key?: string;
}

/** An entry of the sidebar. It opens its first page and has that page's icon. Several pages are shown as tabs. */
export interface NavSection {
  readonly label: string;
  readonly pages: readonly [NavEntry, ...NavEntry[]];
  /** Paths that belong to the section without being under one of its pages. */
  readonly otherPaths?: readonly string[];
  /** Whether the section is hidden in a project that has only dead-letter sources. */
  readonly needsMachines?: boolean;
  /** Whether the section is hidden from a role that is limited to machines, which may not read it. */
  readonly isSystemWide?: boolean;
  /** Pages that have no tab, and are reached by a link, a shortcut or the palette. */
  readonly otherPages?: readonly NavEntry[];
  /** How many things need a person. */
  readonly count?: number;
}

export function findSection(
  sections: readonly NavSection[],
  pathname: string,
): NavSection | undefined {
  return sections.find(({ pages, otherPages = [], otherPaths = [] }) =>
    [...pages, ...otherPages, ...otherPaths.map((href) => ({ href }))].some((page) =>
      isCurrent(page, pathname),
    ),
  );
}

/** Whether a path is the entry's own or one of its subpaths. */
export function isCurrent(entry: Pick<NavEntry, "href">, pathname: string): boolean {
  return entry.href === "/"
    ? pathname === "/"
    : pathname === entry.href || pathname.startsWith(`${entry.href}/`);
}

/** The signed-in user. */
export interface ShellUser {
  readonly name: string;
  readonly email: string;
  readonly role: string;
}

/** The avatar's initials: `MK` for Mara Kovač. */
export function initialsOf(name: string): string {
  const words = name
    .trim()
    .split(/[\s.@_-]+/)
    .filter(Boolean);
  const first = words[0]?.[0] ?? "?";
  const last = words.length > 1 ? (words.at(-1)?.[0] ?? "") : "";
  return (first + last).toUpperCase();
}
