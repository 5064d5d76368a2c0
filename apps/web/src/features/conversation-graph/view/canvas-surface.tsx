import type { CSSProperties, KeyboardEvent, ReactNode, RefObject } from "react";
import { cx } from "../../../lib/cx.ts";

/** The scroll container of a drawing. */
export function CanvasSurface(props: {
  readonly scroller: RefObject<HTMLDivElement | null>;
  readonly onKeyDown: (event: KeyboardEvent) => void;
  /** Sets the scroll padding, which keeps an item away from the edges when it is scrolled into view. */
  readonly className: string;
  /** The drawing's role description and accessible name. */
  readonly kind: string;
  readonly label: string;
  readonly drawingClass?: string;
  readonly drawingStyle: CSSProperties;
  readonly children: ReactNode;
}) {
  const { scroller, onKeyDown, className, kind, label, drawingClass, drawingStyle } = props;
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: handles arrow keys that bubble up from its items
    <div
      ref={scroller}
      className={cx("relative min-h-0 flex-1 overflow-auto", className)}
      onKeyDown={onKeyDown}
    >
      {/* biome-ignore lint/a11y/useSemanticElements: a fieldset groups form controls, not envelopes */}
      <div
        role="group"
        aria-roledescription={kind}
        aria-label={label}
        className={cx("relative", drawingClass)}
        style={drawingStyle}
      >
        {props.children}
      </div>
    </div>
  );
}
