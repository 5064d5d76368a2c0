"use client";

import { useTheme as useStoredTheme } from "next-themes";
import { useHydrated } from "./use-hydrated.ts";

/** The key `t` cycles through the choices in this order. */
const NEXT = { light: "dark", dark: "system", system: "light" } as const;

interface Theme {
  /** `undefined` on the server and while hydrating, where the choice is not known. */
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
