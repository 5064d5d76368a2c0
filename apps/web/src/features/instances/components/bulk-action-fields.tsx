import { consumedEventsOf } from "@sagascope/core/charts";
import { actionWords } from "@sagascope/core/internal/words";
import { useQuery } from "@tanstack/react-query";
import { useId } from "react";
import { BULK_ACTION_KINDS } from "@/components/command/actions.ts";
import { useTRPC } from "@/trpc/react.tsx";
import { useCharts } from "@/trpc/use-charts.ts";
import { Select, TextArea, TextField } from "@/ui/field.tsx";
import { Segmented } from "@/ui/segmented.tsx";
import type { BulkForm } from "../bulk-form.ts";

const KINDS = BULK_ACTION_KINDS.map((value) => ({ value, label: actionWords(value).label }));

export function BulkActionFields(props: {
  readonly machineId: string;
  readonly form: BulkForm;
  readonly onChange: (form: BulkForm) => void;
}) {
  const { machineId, form, onChange } = props;
  const trpc = useTRPC();
  const listId = useId();
  const versions = useQuery(trpc.instances.versions.queryOptions({ machineId })).data?.rows ?? [];
  const chartId = versions.find(({ isCurrent }) => isCurrent)?.chartId;
  const chart = useCharts([chartId])(chartId ?? 0)?.data?.chart;
  const bind = (name: Exclude<keyof BulkForm, "kind">) => ({
    value: form[name],
    onChange: ({ target }: { readonly target: { readonly value: string } }) =>
      onChange({ ...form, [name]: target.value }),
  });
  return (
    <>
      <div className="overflow-x-auto">
        <Segmented
          label="Action"
          value={form.kind}
          options={KINDS}
          onChange={(kind) => onChange({ ...form, kind })}
        />
      </div>
      <p className="text-12 text-ink-2">{actionWords(form.kind).description}</p>
      {form.kind === "send" && (
        <>
          <TextField label="Event" list={listId} autoComplete="off" {...bind("event")} />
          <datalist id={listId}>
            {(chart ? consumedEventsOf(chart) : []).map((event) => (
              <option key={event} value={event} />
            ))}
          </datalist>
          <TextArea label="Payload" hint="JSON, optional" spellCheck={false} {...bind("payload")} />
        </>
      )}
      {form.kind === "migrate" && (
        <>
          <Select label="Target version" className="justify-self-start" {...bind("version")}>
            <option value="">To the current version</option>
            {[...new Set(versions.map(({ version }) => version))].map((version) => (
              <option key={version} value={version}>
                To version {version}
              </option>
            ))}
          </Select>
          <TextField
            label="State mapping"
            hint="for states missing from the target version"
            placeholder="old=new"
            {...bind("states")}
          />
        </>
      )}
    </>
  );
}
