import { useRef } from "react";

/**
 * A fallback focus target for when the focused button is about to be disabled or removed. Otherwise focus resets to the
 * body, and keyboard and screen reader users lose their position (WCAG 2.4.3).
 *
 * @returns the target element's props, and a function that focuses it
 */
export function useFocusFallback<Place extends HTMLElement = HTMLElement>() {
  const ref = useRef<Place>(null);
  // Inset the focus ring, because these elements fill a container that would clip it.
  const props = { ref, tabIndex: -1, style: { outlineOffset: -2 } };
  return [props, () => ref.current?.focus()] as const;
}
