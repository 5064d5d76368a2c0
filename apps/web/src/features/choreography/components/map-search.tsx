import { type KeyboardEvent, useId, useState } from "react";
import { cx } from "@/lib/cx.ts";
import { useHydrated } from "@/lib/use-hydrated.ts";
import { Glyph } from "@/ui/glyph.tsx";
import { findOnMap, type MapMatch } from "../scene/find-on-map.ts";

export function MapSearch(props: {
  readonly label: string;
  readonly places: readonly MapMatch[];
  readonly onChoose: (target: MapMatch["target"]) => void;
}) {
  const id = useId();
  const [text, setText] = useState("");
  const [active, setActive] = useState(0);
  const [hasFocus, setHasFocus] = useState(false);
  const hydrated = useHydrated();
  const matches = hasFocus ? findOnMap(props.places, text) : [];
  const current = matches[active] ?? matches[0];
  const choose = ({ target }: MapMatch): void => {
    setText("");
    props.onChoose(target);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (current === undefined || event.nativeEvent.isComposing) return;
    if (event.key === "Enter") choose(current);
    else if (event.key === "Escape") setText("");
    else if (event.key === "ArrowDown") setActive((active + 1) % matches.length);
    else if (event.key === "ArrowUp") setActive((active + matches.length - 1) % matches.length);
    else return;
    event.preventDefault();
  };
  return (
    <div className="relative w-70 max-w-full">
      <Glyph
        name="search"
        size="sm"
        className="pointer-events-none absolute top-2 left-2.5 text-ink-3"
      />
      <input
        role="combobox"
        aria-label={props.label}
        aria-expanded={current !== undefined}
        aria-controls={id}
        aria-activedescendant={current && `${id}-${matches.indexOf(current)}`}
        placeholder={props.label}
        autoComplete="off"
        spellCheck={false}
        disabled={!hydrated}
        value={text}
        onChange={({ target }) => {
          setText(target.value);
          setActive(0);
        }}
        onKeyDown={onKeyDown}
        onFocus={() => setHasFocus(true)}
        onBlur={() => setHasFocus(false)}
        className="h-7.5 w-full rounded-2! border border-line-control bg-surface pr-2 pl-8"
      />
      <div
        id={id}
        role="listbox"
        aria-label="Matches"
        hidden={current === undefined}
        className="absolute inset-x-0 top-9 z-9 rounded-3 bg-surface p-1 shadow-3"
      >
        {matches.map((match, at) => (
          <button
            key={JSON.stringify(match.target)}
            id={`${id}-${at}`}
            type="button"
            role="option"
            tabIndex={-1}
            aria-selected={match === current}
            onMouseDown={(event) => event.preventDefault()} // keeps the focus in the field, and so the list open
            onMouseMove={() => setActive(at)}
            onClick={() => choose(match)}
            className={cx(
              "flex w-full items-baseline justify-between gap-3 rounded-1 px-2 py-1 text-left",
              match === current && "bg-surface-3",
            )}
          >
            <span className="mono wrap-anywhere">{match.name}</span>{" "}
            <span className="flex-none text-12 text-ink-2">{match.detail}</span>
          </button>
        ))}
      </div>
    </div>
  );
}
