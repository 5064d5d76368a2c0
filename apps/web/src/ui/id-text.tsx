"use client";

import { cx } from "../lib/cx.ts";
import { elideMiddle } from "../lib/elide-middle.ts";
import { COPY_WORDS, useCopy } from "../lib/use-copy.ts";
import { Glyph } from "./glyph.tsx";

const GLYPHS = { idle: "copy", copied: "check", failed: "x" } as const;
const HUES = {
  idle: "text-ink-3 opacity-0 group-hover/id:opacity-100",
  copied: "text-green",
  failed: "text-red",
} as const;

/** An id with its middle elided. The full id is in the tooltip, and available to screen readers. Clicking copies it. */
export function IdText(props: {
  readonly id: string;
  readonly lengthMax?: number;
  readonly copy?: boolean;
  readonly className?: string;
}) {
  const { id, lengthMax, copy = true, className } = props;
  const text = elideMiddle(id, lengthMax);
  if (!copy) {
    return (
      <span title={id} className={cx("mono", className)}>
        <span aria-hidden="true">{text}</span>
        <span className="sr-only">{id}</span>
      </span>
    );
  }
  return <CopyableId id={id} className={className} text={text} />;
}

function CopyableId(props: {
  readonly id: string;
  readonly className?: string;
  readonly text: string;
}) {
  const { state, copy } = useCopy();
  return (
    <button
      type="button"
      title={props.id}
      aria-label={`Copy ${props.text}`} // voice control needs the visible text; the title is the description
      onClick={() => void copy(props.id)}
      className={cx("group/id mono inline-flex items-center gap-1 text-left", props.className)}
    >
      <span aria-hidden="true">{props.text}</span>
      <Glyph
        name={GLYPHS[state]}
        size="xs"
        className={cx(HUES[state], "group-focus-visible/id:opacity-100")}
      />
      <span role="status" className="sr-only">
        {COPY_WORDS[state]}
      </span>
    </button>
  );
}
