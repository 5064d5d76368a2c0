import type { ComponentProps } from "react";
import { REASON_MAX } from "../lib/reason-length.ts";
import { TextArea } from "./field.tsx";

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
