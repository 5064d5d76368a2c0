"use client";
import { useState } from "react";
import { type ExactRange, fieldValueOf, instantOfField } from "@/lib/time-range.ts";
import { useTimeZone } from "@/lib/time-zone.ts";
import { DateTimeInput, Select } from "./field.tsx";

const EXACT = "exact";

/** A preset, an exact range, or neither. */
export interface TimeChoice extends ExactRange {
  readonly preset?: string | undefined;
}

/** Filters a list by a preset such as "Last 15 minutes", or by an exact range in the chosen time zone. */
export function TimeFilter(props: {
  readonly label: string;
  /** The label of the option that removes the filter. */
  readonly any: string;
  readonly presets: readonly { readonly value: string; readonly label: string }[];
  readonly value: TimeChoice;
  readonly onChange: (choice: TimeChoice) => void;
}) {
  const { label, any, presets, value, onChange } = props;
  const zone = useTimeZone();
  const [isOpened, setOpened] = useState(false);
  const { from, before } = value;
  const isExact = from !== undefined || before !== undefined || (isOpened && !value.preset);
  const choose = (next: string) => {
    setOpened(next === EXACT);
    onChange(next === EXACT ? { from, before } : { preset: next || undefined });
  };
  return (
    <>
      <Select
        label={label}
        value={isExact ? EXACT : (value.preset ?? "")}
        onChange={({ target }) => choose(target.value)}
      >
        <option value="">{any}</option>
        {presets.map((preset) => (
          <option key={preset.value} value={preset.value}>
            {preset.label}
          </option>
        ))}
        <option value={EXACT}>Exact range…</option>
      </Select>
      {isExact &&
        (["from", "before"] as const).map((end) => (
          <DateTimeInput
            key={end}
            label={end === "from" ? "From" : "Before"}
            value={fieldValueOf(value[end], zone)}
            onChange={({ target }) => {
              setOpened(true);
              onChange({ from, before, [end]: instantOfField(target.value, zone) });
            }}
          />
        ))}
      {from !== undefined && before !== undefined && from >= before && (
        <span role="alert" className="text-12 text-red">
          The range ends before it starts.
        </span>
      )}
    </>
  );
}
