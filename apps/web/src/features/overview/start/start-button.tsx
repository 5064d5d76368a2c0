import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useUrlParams } from "@/lib/use-url-params.ts";
import { QueryView } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { useHasPermission } from "@/trpc/use-me.ts";
import { Button } from "@/ui/button.tsx";
import { Dialog } from "@/ui/dialog.tsx";
import { Select } from "@/ui/field.tsx";
import { type Start, StartForm } from "./start-form.tsx";

const TITLE = "Start an instance";

/** Opens the start form, for users with the `operate` permission. `?start=<machine>` in the URL also opens it. */
export function StartButton(props: {
  readonly machineIds: readonly string[];
  /** The preselected machine. Defaults to the first. */
  readonly machineId?: string;
  readonly kind?: "solid";
}) {
  const { machineIds, machineId = machineIds[0], kind } = props;
  const url = useUrlParams();
  const mayOperate = useHasPermission("operate");
  if (machineId === undefined || !mayOperate) return null;
  const chosen = machineIds.find((id) => id === url.get("start"));
  const choose = (start: string | undefined) => url.set({ start });
  return (
    <>
      <Button kind={kind} glyph="plus" onClick={() => choose(machineId)}>
        {TITLE}
      </Button>
      <Dialog open={chosen !== undefined} onClose={() => choose(undefined)} label={TITLE}>
        {chosen !== undefined && (
          <StartChoices key={chosen} machineId={chosen} machineIds={machineIds} onChoose={choose} />
        )}
      </Dialog>
    </>
  );
}

function StartChoices(props: {
  readonly machineId: string;
  readonly machineIds: readonly string[];
  /** Selects a machine. Passing undefined closes the form. */
  readonly onChoose: (machineId: string | undefined) => void;
}) {
  const { machineId, machineIds, onChoose } = props;
  const trpc = useTRPC();
  const query = useQuery(trpc.machines.starts.queryOptions({ machineId }));
  const [at, setAt] = useState(0);
  return (
    <QueryView query={query} what="the schema" consequence="Nothing was started.">
      {(starts) => {
        const start = starts[at] ?? starts[0];
        const choices = (
          <div className="flex flex-wrap items-center gap-2 text-12 font-strong">
            <span aria-hidden="true">Machine</span>
            <MachineSelect machineId={machineId} machineIds={machineIds} onChoose={onChoose} />
            {starts.length > 1 && (
              <Select
                label="Start with"
                value={at}
                onChange={(to) => setAt(Number(to.target.value))}
              >
                {starts.map((each, index) => (
                  <option key={startWords(each)} value={index}>
                    {startWords(each)}
                  </option>
                ))}
              </Select>
            )}
          </div>
        );
        return (
          start && (
            <StartForm
              machineId={machineId}
              start={start}
              choices={choices}
              onClose={() => onChoose(undefined)}
            />
          )
        );
      }}
    </QueryView>
  );
}

export function MachineSelect(props: {
  readonly machineId: string;
  readonly machineIds: readonly string[];
  readonly onChoose: (machineId: string) => void;
}) {
  return (
    <Select
      label="Machine"
      value={props.machineId}
      onChange={(to) => props.onChoose(to.target.value)}
    >
      {props.machineIds.map((id) => (
        <option key={id}>{id}</option>
      ))}
    </Select>
  );
}

function startWords({ takes, event }: Start): string {
  if (takes === "event") return `with the event ${event}`;
  return takes === "input" ? "with an input" : "without an event";
}
