"use client";

import { usePathname, useSearchParams } from "next/navigation";
import { useCallback } from "react";

export interface UrlParams {
  readonly get: (name: string) => string | undefined;
  /**
   * Change some parameters and keep the others. An undefined or empty value removes a parameter. Use `push` for
   * deliberate user choices, so that Back undoes them.
   */
  readonly set: (
    change: Readonly<Record<string, string | number | undefined>>,
    how?: "push" | "replace",
  ) => void;
}

/** Keep a page's state in its URL, so that every view can be linked to. Changes cause no server request. */
export function useUrlParams(): UrlParams {
  const params = useSearchParams();
  const pathname = usePathname();
  const set = useCallback<UrlParams["set"]>(
    (change, how = "replace") => {
      const next = new URLSearchParams(window.location.search);
      for (const [name, value] of Object.entries(change)) {
        if (value === undefined || value === "") next.delete(name);
        else next.set(name, String(value));
      }
      const url = next.size === 0 ? pathname : `${pathname}?${next}`;
      if (how === "push") window.history.pushState(null, "", url);
      else window.history.replaceState(null, "", url);
    },
    [pathname],
  );
  return { get: (name) => params.get(name) ?? undefined, set };
}
