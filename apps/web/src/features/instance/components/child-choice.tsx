import { Select } from "@/ui/field.tsx";
import { JsonView } from "@/ui/json-view.tsx";
import type { ChildMachine } from "../build-child-facts.ts";
import type { Instance } from "../instance.ts";

/** Selects the chart to draw: the instance's own or a child machine's. */
export function ChildChoice(props: {
  readonly instance: Instance;
  readonly chosen: ChildMachine | undefined;
  readonly onChoose: (ref: string | undefined) => void;
}) {
  const { instance, chosen, onChoose } = props;
  const { rows, count } = instance.children;
  if (count === 0) return null;
  return (
    <div className="flex flex-none flex-wrap items-center gap-2 text-12 text-ink-2">
      <Select
        label="Chart"
        value={chosen?.ref ?? ""}
        onChange={({ target }) => onChoose(target.value || undefined)}
      >
        <option value="">{instance.machineId}</option>
        {rows.map(({ ref, states, status }) => (
          <option key={ref} value={ref}>
            {`${ref}: ${status === "active" ? states.join(", ") : status}`}
          </option>
        ))}
      </Select>
      {rows.length < count
        ? `${rows.length} of ${count} child machines`
        : `${count} child ${count === 1 ? "machine" : "machines"}`}
    </div>
  );
}

/**
 * A child machine's current context, shown below its chart. Like that chart, it does not depend on the selected step.
 */
export function ChildContext({ child }: { readonly child: ChildMachine }) {
  return (
    <details className="flex-none border-line border-t px-3.5 py-2 text-12">
      <summary className="text-ink-2">Current context of {child.ref}</summary>
      <div className="max-h-40 overflow-auto pt-2">
        <JsonView value={child.context.value} />
      </div>
    </details>
  );
}
