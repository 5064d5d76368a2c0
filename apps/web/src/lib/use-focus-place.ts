import { useRef } from "react";

/**
 * Where the focus goes when the button that has it is about to be disabled or removed: left to itself it falls to the page, and whoever
 * works by keys or by ear loses the place (WCAG 2.4.3).
 *
 * @returns the props of the element that takes it, and the function that puts it there
 */
export function useFocusPlace<Place extends HTMLElement = HTMLElement>() {
  const ref = useRef<Place>(null);
  // The ring inside, since such places lie edge to edge in what cuts it off.
  const props = { ref, tabIndex: -1, style: { outlineOffset: -2 } };
  return [props, () => ref.current?.focus()] as const;
}
