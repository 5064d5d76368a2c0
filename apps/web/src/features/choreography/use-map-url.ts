"use client";

import { useMemo } from "react";
import { useUrlParams } from "@/lib/use-url-params.ts";
import { eventTypesOf, type MapMatch } from "./scene/find-on-map.ts";
import { type MapFocus, type MapGraph, projectsOf } from "./scene/map-scene.ts";

export type Drawing = "process" | "services";

interface MapUrl {
  readonly view: "map" | "table";
  /** The drawing that the user has chosen. */
  readonly drawing: Drawing | undefined;
  readonly setDrawing: (drawing: Drawing) => void;
  readonly showsRare: boolean;
  readonly toggleRare: () => void;
  readonly focus: MapFocus;
  readonly subject: string | undefined;
  /** Says which `subject` is meant, if several things have the same number. */
  readonly machineId: string | undefined;
  readonly showsFindings: boolean;
  /** Whether the user has opened or closed the quiet orders. */
  readonly showsQuiet: boolean | undefined;
  /** If set, the list of quiet orders shows only the orders of the incident with this key. */
  readonly stallKey: string | undefined;
  readonly setShowsQuiet: (isShown: boolean) => void;
  readonly setView: (view: MapUrl["view"]) => void;
  /** Replaces the focus. The subject and its machine stay unless the target has one; an empty one removes it. */
  readonly look: (target: MapMatch["target"]) => void;
  readonly toggleFindings: () => void;
}

/** The page's state, all of which is in its URL. */
export function useMapUrl(): MapUrl {
  const url = useUrlParams();
  const [at, type, project, subject, machineId] = [
    "at",
    "type",
    "project",
    "subject",
    "machine",
  ].map((name) => url.get(name) || undefined);
  const showsFindings = url.get("findings") !== undefined;
  const quiet = url.get("quiet");
  const showsRare = url.get("rare") !== undefined;
  return {
    drawing: (["process", "services"] as const).find((one) => one === url.get("drawing")),
    setDrawing: (drawing) =>
      url.set({ drawing, at: undefined, type: undefined, project: undefined }, "push"),
    showsRare,
    toggleRare: () => url.set({ rare: showsRare ? undefined : 1 }),
    view: url.get("view") === "table" ? "table" : "map",
    focus: useMemo(() => ({ at, type, project }), [at, type, project]),
    subject,
    machineId,
    showsFindings,
    showsQuiet: quiet === undefined ? undefined : quiet !== "0",
    stallKey: url.get("stall"),
    setShowsQuiet: (isShown) => url.set({ quiet: Number(isShown), stall: undefined }),
    setView: (view) => url.set({ view: view === "map" ? undefined : view }),
    look: (target) =>
      url.set(
        {
          at: undefined,
          type: undefined,
          project: undefined,
          ...("subject" in target && { machine: undefined }),
          ...target,
        },
        "push",
      ),
    toggleFindings: () => url.set({ findings: showsFindings ? undefined : 1 }),
  };
}

/** Drops what an old link names but the map no longer has. */
export function knownFocus(graph: MapGraph, { at, type, project }: MapFocus): MapFocus {
  return {
    at: graph.nodes.find(({ id }) => id === at)?.id,
    type: eventTypesOf(graph).find((one) => one === type),
    project: projectsOf(graph.nodes).find((one) => one === project),
  };
}
