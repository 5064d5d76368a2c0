import { paths } from "@/lib/paths.ts";
import { Checkbox } from "@/ui/field.tsx";
import { Link } from "@/ui/link.tsx";

/** A checkbox for each instance, given as `machine/subject`, with a link at which to check whose it is. */
export function InstanceChoices(props: {
  readonly legend: string;
  readonly groups: readonly { readonly label?: string; readonly keys: readonly string[] }[];
  readonly chosen: readonly string[];
  readonly onChange: (chosen: string[]) => void;
}) {
  const { chosen, onChange } = props;
  const groups = props.groups.filter(({ keys }) => keys.length > 0);
  if (groups.length === 0) return null;
  return (
    <fieldset className="min-w-0">
      <legend className="mb-1.5 text-12 font-medium">{props.legend}</legend>
      {groups.map(({ label = "", keys }) => (
        <div key={label} className="mb-1.5">
          {label && <p className="text-12 text-ink-3">{label}</p>}
          <div className="relative flex max-h-40 flex-wrap gap-x-5 gap-y-1.5 overflow-auto p-1 wrap-anywhere">
            {keys.map((key) => (
              <div key={key} className="flex min-w-0 items-center gap-2">
                <Checkbox
                  label={<code className="mono">{key}</code>}
                  checked={chosen.includes(key)}
                  onChange={({ target }) =>
                    onChange(
                      target.checked ? [...chosen, key] : chosen.filter((one) => one !== key),
                    )
                  }
                />
                <Link
                  href={paths.subject(key.slice(key.indexOf("/") + 1), {
                    machine: key.slice(0, key.indexOf("/")),
                  })}
                  target="_blank"
                  aria-label={`Open ${key} in a new tab`}
                  className="link shrink-0 text-12"
                >
                  Open
                </Link>
              </div>
            ))}
          </div>
        </div>
      ))}
    </fieldset>
  );
}
