import { useEffect, useRef, useState } from "react";
import { useHydrated } from "../lib/use-hydrated.ts";
import { Glyph } from "./glyph.tsx";

const DEBOUNCE_MS = 200; // avoids a request per keystroke

/**
 * A debounced text filter. Empty text is reported as undefined. `value` usually comes back asynchronously through the
 * URL, and that echo never overwrites newer input.
 */
export function FilterInput(props: {
  readonly value: string;
  readonly onChange: (value: string | undefined) => void;
  /** The input's accessible name. */
  readonly label: string;
  readonly placeholder: string;
  /** Classes that set the input's width. */
  readonly className: string;
}) {
  const { value, onChange, label, placeholder, className } = props;
  const [typed, setTyped] = useState(value);
  const hydrated = useHydrated();
  const sent = useRef<readonly string[]>([]); // values passed to `onChange`, but not yet echoed back in `value`
  const latest = useRef({ value, onChange });
  latest.current = { value, onChange };
  useEffect(() => {
    const at = sent.current.indexOf(value);
    sent.current = at < 0 ? [] : sent.current.slice(at + 1);
    if (at < 0) setTyped(value); // an external change, such as a link, Back or a clear button
  }, [value]);
  useEffect(() => {
    const text = typed.trim();
    if (text === (sent.current.at(-1) ?? latest.current.value).trim()) return;
    const timer = setTimeout(() => {
      sent.current = [...sent.current, text];
      latest.current.onChange(text || undefined);
    }, DEBOUNCE_MS);
    return () => clearTimeout(timer);
  }, [typed]);
  return (
    <label
      className={`flex h-6.5 items-center gap-1.5 rounded-2 border border-line-control bg-surface px-2 ${className}`}
    >
      <Glyph name="filter" size="xs" className="text-ink-3" />
      <span className="sr-only">{label}</span>
      <input
        value={typed}
        readOnly={!hydrated}
        onChange={(event) => setTyped(event.target.value)}
        placeholder={placeholder}
        spellCheck={false}
        className="min-w-0 flex-1 bg-transparent text-12 outline-none"
      />
    </label>
  );
}
