import type { ComponentProps } from "react";
import { TextArea } from "./field.tsx";

/** The maximum length of a reason in the audit log. */
const REASON_MAX = 1_000;

export function ReasonField({
  onChange,
  ...rest
}: Omit<ComponentProps<typeof TextArea>, "label" | "hint" | "maxLength" | "onChange"> & {
  readonly value: string;
  readonly onChange: (reason: string) => void;
}) {
  return (
    <TextArea
      label="Reason"
      hint="required, recorded in the audit log"
      maxLength={REASON_MAX}
      onChange={(event) => onChange(event.target.value)}
      {...rest}
    />
  );
}
