"use client";

import { useState } from "react";
import { formatCount } from "@/lib/format-number.ts";
import { QueryView } from "@/trpc/query-view.tsx";
import { useHasPermission } from "@/trpc/use-me.ts";
import { Button } from "@/ui/button.tsx";
import { Card, CardHeader } from "@/ui/card.tsx";
import { ScrollingTable, TableHead, Td, Th, Tr } from "@/ui/table.tsx";
import { ServiceButtons } from "./service-buttons.tsx";
import { ServiceStatus } from "./service-status.tsx";
import { type Service, useServices } from "./use-services.ts";

/** A longer list initially shows only the services that are paused, are unavailable or have waiting calls. */
const SHORT_LIST_MAX = 8;

/** The services that can be paused, with their status; all of them, or those of one machine. */
export function ServicesCard({ machineId }: { readonly machineId?: string }) {
  const query = useServices();
  return (
    <QueryView query={query} what="services" consequence="Some may be paused." rows={2}>
      {(all) => {
        const services = all.filter((one) => (machineId ?? one.machineId) === one.machineId);
        return services.length > 0 && <ServiceList services={services} />;
      }}
    </QueryView>
  );
}

function ServiceList({ services }: { readonly services: readonly Service[] }) {
  const [showsAll, setShowsAll] = useState(false);
  const count = (wanted: Service["status"]): string =>
    formatCount(new Set(services.filter(({ status }) => status === wanted).map(causeKeyOf)).size);
  const held = services.filter(
    ({ status, waiting }) => status === "paused" || status === "unavailable" || waiting > 0,
  );
  // A row stays once it has been shown, because it may have the focus or an open dialog when its service recovers.
  const [shownKeys, setShownKeys] = useState<readonly string[]>([]);
  const newKeys = held.map(keyOf).filter((key) => !shownKeys.includes(key));
  if (newKeys.length > 0) setShownKeys([...shownKeys, ...newKeys]);
  const isLong = services.length > SHORT_LIST_MAX;
  const shown = services.filter((one) => showsAll || !isLong || shownKeys.includes(keyOf(one)));
  const hasProjects = new Set(services.map(({ project }) => project)).size > 1;
  const mayOperate = useHasPermission("operate");
  return (
    <Card label="Outages and pauses" className="flex flex-none flex-col overflow-hidden">
      <CardHeader
        title="Outages and pauses"
        sub={`${count("unavailable")} unavailable, ${count("paused")} paused`}
      >
        {isLong && (
          <Button size="sm" aria-expanded={showsAll} onClick={() => setShowsAll(!showsAll)}>
            {showsAll ? "Show fewer services" : "Show all services"}
          </Button>
        )}
      </CardHeader>
      {shown.length > 0 && (
        <ScrollingTable caption="Outages and pauses">
          <TableHead>
            <Th>Service</Th>
            <Th>Status</Th>
            <Th end>Waiting</Th>
            {mayOperate && <Th end>Actions</Th>}
          </TableHead>
          <tbody>
            {shown.map((service) => (
              <Tr key={keyOf(service)}>
                <Td className="py-1.5">
                  <div className="mono font-strong max-narrow:whitespace-normal">
                    <BreakableName name={service.name} />
                  </div>
                  <div className="text-ink-3">
                    {[hasProjects && service.project, service.kind !== "service" && service.kind]
                      .filter(Boolean)
                      .join(" · ")}
                  </div>
                </Td>
                <Td className="w-full py-1.5">
                  <div className="whitespace-normal">
                    <ServiceStatus service={service} />
                  </div>
                </Td>
                <Td end>{formatCount(service.waiting)}</Td>
                {mayOperate && (
                  <Td end className="py-1">
                    <ServiceButtons service={service} className="max-narrow:flex-col" />
                  </Td>
                )}
              </Tr>
            ))}
          </tbody>
        </ScrollingTable>
      )}
    </Card>
  );
}

/** A name that may wrap after its machine. */
function BreakableName({ name }: { readonly name: string }) {
  const stepAt = name.indexOf("/") + 1;
  return (
    <>
      {name.slice(0, stepAt)}
      <wbr className="narrow:hidden" />
      {name.slice(stepAt)}
    </>
  );
}

/** The steps that a limit holds share its pause or outage. */
function causeKeyOf(service: Service): string {
  const { heldByLimit } = service;
  return keyOf(heldByLimit === null ? service : { ...service, target: `limit:${heldByLimit}` });
}

function keyOf({ project, target }: Service): string {
  return `${project} ${target}`;
}
