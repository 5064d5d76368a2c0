import { type MapLink, type MapNode, mapNodeName } from "../choreography.ts";
import type { MapGraph } from "../scene/map-scene.ts";

const idOf = (name: string): string => (name.includes(":") ? name : `machine:${name}`);

/** A link between two nodes, each given by its id or a machine's name. */
export function link(
  from: string,
  to: string,
  type: string,
  changes: Partial<MapLink> = {},
): MapLink {
  return {
    from: idOf(from),
    to: idOf(to),
    topic: "events",
    type,
    event: to.includes(":") ? null : type,
    count: 0,
    lastAt: null,
    openLetters: 0,
    isEndless: false,
    isUnhandled: false,
    ...changes,
  };
}

/** A map with each project's machines, and the external nodes that the links name. */
export function mapGraph(
  projects: Readonly<Record<string, readonly string[]>>,
  links: readonly MapLink[],
): MapGraph {
  const node = (id: string): MapNode => ({
    id,
    kind: id.split(":")[0] as MapNode["kind"],
    name: mapNodeName(id),
    said: 0,
    openLetters: 0,
  });
  const ends = [...new Set(links.flatMap(({ from, to }) => [from, to]))].map(node);
  const machines = Object.entries(projects).flatMap(([project, names]) =>
    names.map((name) => ({ ...node(idOf(name)), project })),
  );
  return {
    nodes: [...machines, ...ends.filter(({ kind }) => kind !== "machine")],
    links,
    unheard: [],
    unsaid: [],
  };
}

export const SHOP: MapGraph = {
  ...mapGraph({ ordering: ["order", "basket"], fulfilment: ["shipment", "packing"] }, [
    link("service:storefront", "order", "checkout.accepted"),
    link("order", "shipment", "order.paid", { isStart: true }),
    link("order", "relay:bus", "order.paid", { isWholeTopic: true }),
    link("shipment", "order", "shipment.dispatched"),
    link("shipment", "packing", "shipment.planned"),
    link("packing", "service:warehouse", "warehouse.pick"),
    link("service:warehouse", "packing", "warehouse.picked", { isReply: true }),
    link("service:carrier", "shipment", "carrier.pickedUp"),
  ]),
  unheard: [{ machine: "shipment", topic: "events", type: "carrier.book", count: 1 }],
};
