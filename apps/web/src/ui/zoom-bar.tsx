import type { ReactNode } from "react";
import { IconButton } from "./button.tsx";

/** The row below a drawing: its legend, and zoom buttons that cannot cover any of it. */
export function ZoomBar(props: {
  readonly onZoomOut: () => void;
  readonly onZoomIn: () => void;
  readonly onFit: () => void;
  readonly children?: ReactNode;
}) {
  return (
    <div className="flex flex-none items-center border-t border-line pr-1.5">
      {props.children}
      <IconButton glyph="minus" label="Zoom out" className="ml-auto" onClick={props.onZoomOut} />
      <IconButton glyph="plus" label="Zoom in" onClick={props.onZoomIn} />
      <IconButton glyph="fit" label="Fit" onClick={props.onFit} />
    </div>
  );
}
