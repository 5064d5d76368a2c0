import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { eventCurl, startCurl, tokenCommand } from "@/lib/curl.ts";
import { paths } from "@/lib/paths.ts";
import { QueryView } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { ButtonLink } from "@/ui/button.tsx";
import { Card, CardHeader } from "@/ui/card.tsx";
import { CommandBlock } from "@/ui/command-block.tsx";
import { Link } from "@/ui/link.tsx";
import { Note } from "@/ui/note.tsx";
import { MachineSelect, StartButton } from "./start-button.tsx";
import type { Start } from "./start-form.tsx";

/** How to start the first instance: in the console, or from a terminal. */
export function GetStartedCard({ machineIds }: { readonly machineIds: readonly string[] }) {
  const trpc = useTRPC();
  const [machineId, setMachineId] = useState(machineIds[0] ?? "");
  const query = useQuery(trpc.machines.starts.queryOptions({ machineId }));
  return (
    <Card label="Get started" className="flex-none">
      <CardHeader title="Get started" sub="no instances yet">
        <ButtonLink href={paths.docs("tutorial")} kind="ghost" size="sm" after="arrow">
          Tutorial
        </ButtonLink>
        <ButtonLink href={paths.docs()} kind="ghost" size="sm" after="arrow">
          Documentation
        </ButtonLink>
      </CardHeader>
      <div className="flex flex-col gap-2.5 px-3.5 py-3 text-13">
        <div className="flex flex-wrap items-center gap-2">
          {machineIds.length > 1 && (
            <MachineSelect machineId={machineId} machineIds={machineIds} onChoose={setMachineId} />
          )}
          <StartButton machineIds={machineIds} machineId={machineId} kind="solid" />
        </div>
        <p className="text-ink-2">
          To start <b className="font-strong text-ink">{machineId}</b> from a terminal, run this in
          the project's folder. An admin can also create the token under{" "}
          <Link href={paths.tokens()} className="link">
            Settings
          </Link>
          .
        </p>
        <QueryView query={query} what="the command" consequence="The form may still work." rows={4}>
          {([start]) => start && <StartCommand machineId={machineId} start={start} />}
        </QueryView>
      </div>
    </Card>
  );
}

function StartCommand({ machineId, start }: { readonly machineId: string; readonly start: Start }) {
  const { route, example } = start;
  const { origin } = window.location;
  const subject = `${machineId}-1`;
  const event = { specversion: "1.0", type: route?.type, source: "/terminal", subject };
  const lines = route
    ? [tokenCommand("ingest"), eventCurl(origin, route.topic, { ...event, data: example.value })]
    : [tokenCommand("client"), startCurl(origin, machineId, subject, example.value)];
  return (
    <>
      {example.problem !== undefined && (
        <Note kind="warn" title="Edit the data first: no valid example could be generated.">
          {example.problem}.
        </Note>
      )}
      <CommandBlock label="Copy the command" command={lines.join("\n")} />
    </>
  );
}
