"use client";

import { useTheme as useStoredTheme } from "next-themes";
import { useHydrated } from "./use-hydrated.ts";

/** Maps each theme to the next one when the user presses `t`. */
const NEXT = { light: "dark", dark: "system", system: "light" } as const;

interface Theme {
  /** The user's theme choice. `undefined` on the server and while hydrating, where the choice is not known. */
  readonly choice: keyof typeof NEXT | undefined;
  readonly setTheme: (choice: keyof typeof NEXT) => void;
  readonly nextTheme: () => void;
}

export function useTheme(): Theme {
  const { theme, setTheme } = useStoredTheme();
  const choice = theme === "light" || theme === "dark" ? theme : "system";
  return {
    choice: useHydrated() ? choice : undefined,
    setTheme,
    nextTheme: () => setTheme(NEXT[choice]),
  };
}
