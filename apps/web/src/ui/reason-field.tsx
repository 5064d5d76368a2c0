import { type ComponentProps, useEffect } from "react";
import { REASON_MAX } from "../lib/reason-length.ts";
import { takeUnsentReason, trackReason } from "../lib/unsent-reason.ts";
import { TextArea } from "./field.tsx";

export function ReasonField({
  onChange,
  ...rest
}: Omit<ComponentProps<typeof TextArea>, "label" | "hint" | "maxLength" | "onChange"> & {
  readonly value: string;
  readonly onChange: (reason: string) => void;
}) {
  useEffect(() => trackReason(rest.value), [rest.value]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: only a field that has just appeared restores a reason
  useEffect(() => {
    const unsent = takeUnsentReason();
    if (unsent) onChange(unsent);
  }, []);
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
