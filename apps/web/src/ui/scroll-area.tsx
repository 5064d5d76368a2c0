import type { ReactNode } from "react";

/**
 * A scroll container for content that may have no focusable element. It is focusable itself, so that it scrolls by
 * keyboard in every browser (WCAG 2.1.1). Not needed if the content always has links or buttons.
 */
export function ScrollArea(props: {
  readonly as?: "div" | "ol";
  /** Classes that set the container's size and scroll direction. */
  readonly className: string;
  readonly children: ReactNode;
}) {
  const { as: Element = "div", className, children } = props;
  return (
    <Element tabIndex={0} className={className}>
      {children}
    </Element>
  );
}
