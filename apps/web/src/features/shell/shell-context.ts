"use client";

import { createContext, useContext } from "react";
import type { NavSection } from "./nav-entry.ts";

/**
 * The status of live updates: `connecting` until the stream opens, `paused` by the user, `stale` if the stream broke,
 * and `unavailable` if the console cannot load data.
 */
export type LiveState = "connecting" | "live" | "paused" | "stale" | "unavailable";

export interface Shell {
  readonly live: LiveState;
  readonly onToggleLive?: () => void;
  /** The kinds of data that changed while updates were paused, as display text. */
  readonly waiting?: readonly string[];
  readonly nav: readonly NavSection[];
  readonly openMenu: () => void;
  readonly openPalette: () => void;
}

export const ShellContext = createContext<Shell | undefined>(undefined);

/** @throws Error if called outside `AppShell`, which is a mistake in the route's layout */
export function useShell(): Shell {
  const shell = useContext(ShellContext);
  if (!shell) throw new Error("useShell must be called inside AppShell");
  return shell;
}
