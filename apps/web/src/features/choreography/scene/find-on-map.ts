import { NODE_KINDS } from "../choreography.ts";
import { type MapFocus, type MapGraph, projectsOf } from "./map-scene.ts";

const MATCHES_MAX = 8;

export interface MapMatch {
  readonly name: string;
  readonly detail: string;
  readonly target: MapFocus & { readonly subject?: string };
}

export function eventTypesOf({ links, unheard, unsaid }: MapGraph): readonly string[] {
  return [...new Set([...links, ...unheard, ...unsaid].map(({ type }) => type))].sort();
}

/** The map's nodes, projects and event types. */
export function placesOf(graph: MapGraph): readonly MapMatch[] {
  return [
    ...graph.nodes.map(({ id, name, kind }) => ({
      name,
      detail: NODE_KINDS[kind].words,
      target: { at: id },
    })),
    ...projectsOf(graph.nodes).map((name) => ({
      name,
      detail: "project",
      target: { project: name },
    })),
    ...eventTypesOf(graph).map((name) => ({ name, detail: "event type", target: { type: name } })),
  ];
}

/** The places whose names contain the text, best first, and then the text as a subject. */
export function findOnMap(places: readonly MapMatch[], typed: string): readonly MapMatch[] {
  const text = typed.trim();
  if (text === "") return [];
  const wanted = text.toLowerCase();
  const rank = ({ name }: MapMatch): number =>
    Number(name.toLowerCase() === wanted) + Number(name.toLowerCase().startsWith(wanted));
  const matches = places
    .filter(({ name }) => name.toLowerCase().includes(wanted))
    .sort((one, other) => rank(other) - rank(one));
  return [
    ...matches.slice(0, MATCHES_MAX),
    { name: text, detail: "follow this subject", target: { subject: text } },
  ];
}
