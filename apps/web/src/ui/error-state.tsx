"use client";

import { cx } from "../lib/cx.ts";
import { Button } from "./button.tsx";
import { CENTRED } from "./empty-state.tsx";
import { Glyph } from "./glyph.tsx";

/**
 * Replaces data that failed to load, so that a failure never looks like an empty list. `consequence` warns that data
 * may still exist.
 */
export function ErrorState(props: {
  /** For example "Dead letters could not be loaded". */
  readonly title: string;
  /** For example "The database did not answer in 5 s. There may be dead letters." */
  readonly consequence: string;
  readonly code?: string;
  readonly requestId?: string;
  readonly onRetry?: () => void;
  readonly className?: string;
}) {
  return (
    <div role="alert" className={cx(CENTRED, "bg-red-tint", props.className)}>
      <Glyph name="alert" className="mb-1.5 size-5.5! text-red" />
      <b className="text-13 font-strong">{props.title}</b>
      <span className="max-w-[46ch] text-ink-2">{props.consequence}</span>
      {props.onRetry && (
        <Button size="sm" className="mt-2" onClick={props.onRetry}>
          Try again
        </Button>
      )}
      {(props.code ?? props.requestId) && (
        <span className="mono mt-1 text-[10.5px] text-ink-3">
          {[props.code, props.requestId].filter(Boolean).join(" ")}
        </span>
      )}
    </div>
  );
}
