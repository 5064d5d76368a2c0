import type { ReactNode } from "react";
import { Select } from "./field.tsx";

/**
 * A select for an optional single-value filter. A value from the URL that is not among the options is added as an
 * option.
 */
export function FilterSelect(props: {
  readonly label: string;
  /** The label of the option that removes the filter. */
  readonly any: string;
  readonly value: string | undefined;
  readonly options: readonly string[] | undefined;
  readonly labelOf?: (value: string) => ReactNode;
  readonly onChange: (value: string | undefined) => void;
  readonly className?: string;
  /** Rendered after the options. */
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
