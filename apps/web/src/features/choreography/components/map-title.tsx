import type { ReactNode } from "react";
import { formatCount, formatPlural } from "@/lib/format-number.ts";
import { Button } from "@/ui/button.tsx";
import { Chip } from "@/ui/chip.tsx";
import { PageTitle } from "@/ui/page-title.tsx";
import { Segmented } from "@/ui/segmented.tsx";
import { Time } from "@/ui/time.tsx";
import { type ChoreographyView, hoursCounted, mapNodeName } from "../choreography.ts";
import type { Drawings } from "../process/choose-drawing.ts";
import { formatOrders, type ProcessGraph } from "../process/process-graph.ts";
import { type MapMatch, placesOf } from "../scene/find-on-map.ts";
import { projectsOf } from "../scene/map-scene.ts";
import { knownFocus, useMapUrl } from "../use-map-url.ts";
import { countFindings } from "./findings-card.tsx";
import { MapSearch } from "./map-search.tsx";

const DRAWINGS = [
  { value: "services", label: "Services" },
  { value: "process", label: "Process" },
] as const;

const VIEWS = [
  { value: "map", label: "Map", glyph: "map" },
  { value: "table", label: "Table", glyph: "audit" },
] as const;

/** The title, what the map is limited to, and the controls. */
export function MapTitle({
  data,
  drawings,
  process,
  children,
}: {
  readonly data: ChoreographyView | undefined;
  readonly drawings: Drawings | undefined;
  readonly process: ProcessGraph | undefined;
  readonly children?: ReactNode;
}) {
  const url = useMapUrl();
  const isProcess = drawings?.shown === "process";
  const { at, type, project } = data ? knownFocus(data, isProcess ? {} : url.focus) : url.focus;
  const filters = Object.entries({
    subject: url.subject && url.machineId ? `${url.machineId} ${url.subject}` : url.subject,
    project,
    type,
    at: at && mapNodeName(at),
  }).filter(([, name]) => name);
  const findings = data ? countFindings(data) : 0;
  return (
    <PageTitle
      title="Choreography"
      sub={
        url.subject === undefined &&
        (isProcess
          ? process && <SampleText graph={process} />
          : data && <CountedSince view={data} />)
      }
      actions={
        <>
          {data && (
            <MapSearch
              label={
                isProcess ? "Find an order or event type" : "Find a machine, event type or subject"
              }
              places={isProcess ? stepPlacesOf(process) : placesOf(data)}
              onChoose={url.look}
            />
          )}
          {children}
          {findings > 0 && (
            <Button aria-expanded={url.showsFindings} onClick={url.toggleFindings}>
              Findings <Chip>{findings}</Chip>
            </Button>
          )}
          {drawings?.hasBoth && (
            <Segmented
              label="Drawing"
              value={drawings.shown}
              options={DRAWINGS}
              onChange={url.setDrawing}
            />
          )}
          <Segmented label="View" value={url.view} options={VIEWS} onChange={url.setView} />
        </>
      }
    >
      {filters.map(([key, name]) => (
        <Button
          key={key}
          size="sm"
          after="x"
          aria-label={`Clear ${name}`}
          onClick={() => url.look({ ...url.focus, [key]: "" })}
        >
          <span className="mono max-w-60 truncate">{name}</span>
        </Button>
      ))}
    </PageTitle>
  );
}

function stepPlacesOf(graph: ProcessGraph | undefined): readonly MapMatch[] {
  return (graph?.steps ?? []).map(({ id, name }) => ({
    name,
    detail: "event type",
    target: { at: id },
  }));
}

function SampleText({ graph }: { readonly graph: ProcessGraph }) {
  const { sampled, scale, since } = graph;
  if (since === undefined) return null;
  return (
    <>
      {formatOrders(sampled, graph)} since <Time at={since} />
      {scale > 1 && `, estimated from an even sample of ${formatCount(sampled)}`}
    </>
  );
}

function CountedSince({ view }: { readonly view: ChoreographyView }) {
  const machines = view.nodes.filter(({ kind }) => kind === "machine").length;
  const projects = projectsOf(view.nodes);
  const services = view.nodes.filter(({ kind }) => kind === "service").length;
  const counted = view.more ? `the first ${machines} machines` : formatPlural(machines, "machine");
  const place = projects.length === 1 ? projects[0] : formatPlural(projects.length, "project");
  return (
    <>
      {machines === 0 ? formatPlural(services, "service") : `${counted} in ${place}`}; envelopes{" "}
      {view.isCut ? (
        <>
          since <Time at={view.since} /> (only the newest are counted)
        </>
      ) : hoursCounted(view, Date.now()) < 23.9 ? (
        <>
          since <Time at={view.since} />
        </>
      ) : (
        "in the last 24 h"
      )}
    </>
  );
}
