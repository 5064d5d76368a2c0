import { TYPED_ABOVE } from "@/lib/job-start.ts";
import { TextField } from "@/ui/field.tsx";
import { ReasonField } from "@/ui/reason-field.tsx";
import type { Consent } from "./use-consent.tsx";

/**
 * The fields for the reason and, for a large selection, for typing the count as confirmation. Neither is ever
 * prefilled.
 */
export function ConsentFields(props: {
  readonly count: number;
  readonly typedAbove?: number;
  readonly value: Consent;
  readonly onChange: (value: Consent) => void;
}) {
  const { count, typedAbove = TYPED_ABOVE, onChange } = props;
  const { reason, typed } = props.value;
  return (
    <div className="mt-3.5 grid gap-3">
      <ReasonField
        value={reason}
        autoFocus // focuses the field if the form mounts after the dialog has opened
        data-first // focuses the field if the form and the dialog mount together
        onChange={(next) => onChange({ reason: next, typed })}
      />
      {count > typedAbove && (
        <TextField
          label={`Type ${count} to confirm`}
          className="w-56"
          inputMode="numeric"
          autoComplete="off"
          value={typed}
          onChange={(event) => onChange({ reason, typed: event.target.value })}
        />
      )}
    </div>
  );
}
