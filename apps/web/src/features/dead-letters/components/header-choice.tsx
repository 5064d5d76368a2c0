import { Checkbox } from "@/ui/field.tsx";

/** Choose the headers that an edited replay of an imported message omits. */
export function HeaderChoice(props: {
  readonly headers: readonly string[];
  readonly removed: readonly string[];
  readonly onChange: (removed: readonly string[]) => void;
}) {
  const { headers, removed, onChange } = props;
  const toggle = (name: string, isRemoved: boolean): void =>
    onChange(headers.filter((each) => (each === name ? isRemoved : removed.includes(each))));
  return (
    <fieldset className="min-w-0">
      <legend className="mb-1 text-12 font-strong">
        Remove headers{" "}
        <span className="font-normal text-ink-3">
          the check lists those that every replay removes
        </span>
      </legend>
      {headers.length === 0 && <p className="text-12 text-ink-3">The message has no headers.</p>}
      <div className="grid grid-cols-2 gap-x-4 gap-y-2 break-all">
        {headers.map((name) => (
          <Checkbox
            key={name}
            label={name}
            checked={removed.includes(name)}
            onChange={(event) => toggle(name, event.target.checked)}
          />
        ))}
      </div>
    </fieldset>
  );
}
