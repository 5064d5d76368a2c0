import { isForcible, type Report } from "@/components/command/report-format.ts";
import { Checkbox } from "@/ui/field.tsx";

/** Offers to force a replay, if that would override its dry run's refusal. */
export function ForceField({
  report,
  value,
  onChange,
}: {
  readonly report: Report | undefined;
  readonly value: boolean;
  readonly onChange: (force: boolean) => void;
}) {
  if (!value && !(report && isForcible(report))) return null;
  return (
    <Checkbox
      label="Force: replay despite the failed check. The dry run shows the result."
      checked={value}
      onChange={({ target }) => onChange(target.checked)}
    />
  );
}
