import { type ReactNode, useId } from "react";
import { cx } from "../lib/cx.ts";

/** A question with a few answers, of which none has to be selected. */
export function RadioGroup<Value extends string>(props: {
  readonly label: ReactNode;
  readonly value: Value | undefined;
  readonly options: readonly { readonly value: Value; readonly label: string }[];
  readonly onChange: (value: Value) => void;
}) {
  const name = useId();
  return (
    <fieldset className="min-w-0">
      <legend className="mb-1.5 font-strong wrap-anywhere">{props.label}</legend>
      <div className="flex flex-wrap gap-1.5">
        {props.options.map(({ value, label }) => (
          <label
            key={value}
            className={cx(
              "flex min-h-7.5 cursor-pointer items-center gap-1.5 rounded-2 border bg-surface px-2 py-0.5 text-12",
              value === props.value
                ? "border-ink font-medium"
                : "border-line-strong hover:border-line-control",
            )}
          >
            <input
              type="radio"
              name={name}
              className="flex-none accent-solid"
              checked={value === props.value}
              onChange={() => props.onChange(value)}
            />
            {label}
          </label>
        ))}
      </div>
    </fieldset>
  );
}
