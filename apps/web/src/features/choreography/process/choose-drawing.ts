import type { ChoreographyView, SubjectPath } from "../choreography.ts";
import type { MapFocus } from "../scene/map-scene.ts";
import type { Drawing } from "../use-map-url.ts";

export interface Drawings {
  readonly shown: Drawing;
  /** Whether the user can change to the other one. */
  readonly hasBoth: boolean;
}

/**
 * Unless the user has chosen, the map of services is shown if it has machines, or services that form a chain. An order
 * is shown on the drawing that has all its events.
 */
export function chooseDrawing(
  { nodes, links, process }: Pick<ChoreographyView, "nodes" | "links" | "process">,
  path: Pick<SubjectPath, "envelopes" | "instances"> | undefined,
  chosen: Drawing | undefined,
  focus: MapFocus,
): Drawings {
  const { envelopes = [], instances = [] } = path ?? {};
  const observed = envelopes.filter(
    ({ topic, machineId }) => machineId === null && process.topics.includes(topic),
  );
  const isObserved = instances.length === 0 && observed.length === envelopes.length;
  const named = observed.filter(
    ({ service }) => service !== null && process.unnamed.every(({ name }) => name !== service),
  );
  const hasMachines = nodes.some(({ kind }) => kind === "machine");
  if (process.topics.length === 0) return { shown: "services", hasBoth: false };
  if (links.length === 0 && !hasMachines) return { shown: "process", hasBoth: false };
  if (path && observed.length === 0) return { shown: "services", hasBoth: false };
  if (path && isObserved && named.length === 0) return { shown: "process", hasBoth: false };

  const senders = new Set(links.map(({ from }) => from));
  const isConnected = hasMachines || links.some(({ to }) => senders.has(to));
  const fitsMap = isConnected && (!isObserved || named.length === observed.length);
  const isOnMap = nodes.some(({ id }) => id === focus.at) || !isObserved;
  return { shown: chosen ?? (fitsMap || isOnMap ? "services" : "process"), hasBoth: true };
}
