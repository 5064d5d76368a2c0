import type { ReactNode } from "react";
import { Select } from "./field.tsx";

/** An optional filter with one value. A value that the URL has but the options lack is offered too. */
export function FilterSelect(props: {
  readonly label: string;
  /** The option that removes the filter. */
  readonly any: string;
  readonly value: string | undefined;
  readonly options: readonly string[] | undefined;
  readonly labelOf?: (value: string) => ReactNode;
  readonly onChange: (value: string | undefined) => void;
  readonly className?: string;
  /** Follows the options. */
  readonly children?: ReactNode;
}) {
  const { any, value, options = [], labelOf, onChange, children, ...select } = props;
  const all = value === undefined || options.includes(value) ? options : [value, ...options];
  return (
    <Select
      {...select}
      value={value ?? ""}
      onChange={(event) => onChange(event.target.value || undefined)}
    >
      <option value="">{any}</option>
      {all.map((option) => (
        <option key={option} value={option}>
          {labelOf?.(option) ?? option}
        </option>
      ))}
      {children}
    </Select>
  );
}
