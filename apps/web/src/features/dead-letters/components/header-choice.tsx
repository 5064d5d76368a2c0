import { Checkbox } from "@/ui/field.tsx";

/** Lets the user choose which headers to remove when replaying an imported message with edits. */
export function HeaderChoice(props: {
  readonly headers: readonly string[];
  readonly alwaysRemoved: readonly string[];
  readonly removed: readonly string[];
  readonly onChange: (removed: readonly string[]) => void;
}) {
  const { headers, alwaysRemoved, removed, onChange } = props;
  const offered = headers.filter((name) => !alwaysRemoved.includes(name) || removed.includes(name));
  const toggle = (name: string, isRemoved: boolean): void =>
    onChange(headers.filter((each) => (each === name ? isRemoved : removed.includes(each))));
  return (
    <fieldset className="min-w-0">
      <legend className="mb-1 text-12 font-strong">Remove headers</legend>
      {offered.length === 0 && <p className="text-12 text-ink-3">There are none to choose.</p>}
      <div className="grid grid-cols-2 gap-x-4 gap-y-2 break-all">
        {offered.map((name) => (
          <Checkbox
            key={name}
            label={name}
            checked={removed.includes(name)}
            onChange={(event) => toggle(name, event.target.checked)}
          />
        ))}
      </div>
      {alwaysRemoved.length > 0 && (
        <p className="mt-2 text-12 text-ink-3 wrap-anywhere">
          Every replay removes {alwaysRemoved.join(", ")}.
        </p>
      )}
    </fieldset>
  );
}
