import { useTRPC } from "@/trpc/react.tsx";
import { useLiveQuery } from "@/trpc/use-live-query.ts";
import { Select } from "@/ui/field.tsx";
import { FilterInput } from "@/ui/filter-input.tsx";
import type { InstanceFilter } from "../instance-filter.ts";

/** Filters by a searchable field. Hidden if no machine declares a searchable field. */
export function FieldFilter(props: {
  readonly filter: InstanceFilter;
  readonly onChange: (to: Readonly<Record<string, string | undefined>>) => void;
}) {
  const { machine, field, value } = props.filter;
  const trpc = useTRPC();
  const { data = [] } = useLiveQuery(trpc.instances.fields.queryOptions(), { workers: true });
  const fields = data.filter(
    ({ machineId }) => machineId !== "" && machineId === (machine ?? machineId),
  );
  if (fields.length === 0 && value === undefined) return null;
  const names = new Set([
    ...fields.map((one) => one.field),
    ...(field === undefined ? [] : [field]),
  ]);
  const isIndexing = fields.some((one) => one.isIndexing && (field ?? one.field) === one.field);
  return (
    <>
      <Select
        label="Field"
        value={field ?? ""}
        onChange={(event) => props.onChange({ field: event.target.value || undefined })}
      >
        <option value="">Any field</option>
        {[...names].map((name) => (
          <option key={name}>{name}</option>
        ))}
      </Select>
      <FilterInput
        label="Field value"
        placeholder="equals…"
        className="w-36"
        value={value ?? ""}
        onChange={(typed) => props.onChange({ value: typed })}
      />
      {isIndexing && value !== undefined && (
        <span role="status" className="text-12 text-amber">
          Still indexing: older instances may be missing.
        </span>
      )}
    </>
  );
}
