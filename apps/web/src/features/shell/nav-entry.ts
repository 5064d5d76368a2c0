import type { GlyphName } from "../../ui/glyph-shapes.tsx";

/** A navigation link. Only pages that exist are passed in, so there are no dead links. */
export interface NavEntry {
  readonly href: string;
  readonly label: string;
  readonly glyph: GlyphName;
  /** The key that opens this page when pressed after `g`. */
  readonly key?: string;
  readonly count?: number;
  /** `bad` shows the count in red, meaning that the page needs attention. */
  readonly tone?: "plain" | "bad";
  /** Entries in the group `more` appear below a separator. */
  readonly group?: "main" | "more";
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
