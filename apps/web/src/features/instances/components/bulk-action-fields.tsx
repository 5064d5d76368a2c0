import { consumedEventsOf } from "@sagascope/core/charts";
import { useQuery } from "@tanstack/react-query";
import { useId } from "react";
import { useTRPC } from "@/trpc/react.tsx";
import { useCharts } from "@/trpc/use-charts.ts";
import { Select, TextArea, TextField } from "@/ui/field.tsx";
import { Segmented } from "@/ui/segmented.tsx";
import type { BulkForm } from "../bulk-form.ts";

const KINDS = [
  { value: "resume", label: "Resume" },
  { value: "restart", label: "Restart" },
  { value: "send", label: "Send" },
  { value: "migrate", label: "Migrate" },
  { value: "compensate", label: "Cancel and compensate" },
  { value: "cancel", label: "Terminate" },
] as const;

const EFFECTS = {
  resume: "Retries the failed step of each active or failed instance.",
  restart:
    "Runs each failed saga again from its first step. Undone and refused steps get new idempotency keys.",
  send: "Sends one event to each active instance.",
  migrate: "Moves each active instance to another version of the chart.",
  compensate:
    "Each active saga lets its running calls settle, then compensates in reverse. Other machines receive the event sagascope.cancel.",
  cancel: "Ends each active instance at once, without compensation.",
} as const satisfies Record<BulkForm["kind"], string>;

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
      <p className="text-12 text-ink-2">{EFFECTS[form.kind]}</p>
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
