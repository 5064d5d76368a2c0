import { groupBy } from "@sagascope/core/internal/group-by";
import type { ChoreographyView, MapLink, MapNode, NodeKind } from "../choreography.ts";
import { linesOf, type MapLine } from "./map-lines.ts";

/** With more machines than this, the map opens on projects. */
const MACHINES_DRAWN_MAX = 40;

export type MapGraph = Pick<ChoreographyView, "nodes" | "links" | "unheard" | "unsaid">;

/** A node of the map, a whole project, or a step of the process. */
export interface SceneNode extends Omit<MapNode, "kind"> {
  readonly kind: NodeKind;
  /** For a project, the number of its machines. */
  readonly machines?: number;
  /** For a step, the quiet orders that wait after it. */
  readonly quiet?: string | undefined;
  /** For a step, which of the followed order's events have its type, such as `2, 4`. */
  readonly places?: string | undefined;
}

/** What the user has chosen to look at. The first one that is set applies. */
export interface MapFocus {
  /** A node's id. */
  readonly at?: string | undefined;
  readonly type?: string | undefined;
  readonly project?: string | undefined;
}

/** The part of the choreography that is drawn. Counts affect neither its members nor their order. */
export interface MapScene {
  readonly nodes: readonly SceneNode[];
  readonly lines: readonly MapLine[];
  /** The projects that are drawn as a frame around their nodes. */
  readonly frames: readonly string[];
  /** Whether each direction has its own line, labelled with its event types. */
  readonly isLabelled: boolean;
  /** A process always runs downwards, because its labels need the width. */
  readonly isProcess?: true;
  /** The step with which most orders begin. */
  readonly firstId?: string | undefined;
}

/** @param visited - the nodes on a subject's path; the map is reduced to them */
export function sceneOf(graph: MapGraph, focus: MapFocus, visited?: ReadonlySet<string>): MapScene {
  if (focus.at !== undefined || focus.type !== undefined) return neighbourScene(graph, focus);
  const links = graph.links.filter(({ isWholeTopic }) => !isWholeTopic);
  const hidden = new Set(forwardersOf(graph));
  const nodes = graph.nodes
    .filter((node) => !hidden.has(node))
    .map((node) => withProject(node, graph));
  if (focus.project !== undefined) return projectScene(nodes, links, focus.project);
  const isLarge = nodes.filter(({ kind }) => kind === "machine").length > MACHINES_DRAWN_MAX;
  const hasProjects = projectsOf(nodes).length > 1;
  if (isLarge && hasProjects && !visited?.size) return projectScene(nodes, links, undefined);
  const shown = visited?.size ? nodes.filter(({ id }) => visited.has(id)) : nodes;
  return toScene(shown, links, { frames: hasProjects ? projectsOf(shown) : [], isLabelled: false });
}

export function projectsOf(nodes: readonly SceneNode[]): readonly string[] {
  return [...new Set(nodes.flatMap(({ project }) => project ?? []))].sort();
}

/** The relays and feeds of whole topics. They are left off the map, because every machine would point at them. */
export function forwardersOf({ nodes, links }: MapGraph): readonly MapNode[] {
  return nodes
    .filter(({ kind }) => kind === "relay" || kind === "feed")
    .filter(({ id }) => links.every(({ to, isWholeTopic }) => to !== id || isWholeTopic));
}

/** The links that concern the focus; all links if there is none. */
export function linksInFocus(
  { nodes, links }: MapGraph,
  { at, type, project }: MapFocus,
): readonly MapLink[] {
  if (at !== undefined) return links.filter(({ from, to }) => from === at || to === at);
  if (type !== undefined) return links.filter((link) => link.type === type);
  if (project === undefined) return links;
  const own = new Set(nodes.filter((node) => node.project === project).map(({ id }) => id));
  return links.filter(({ from, to }) => own.has(from) || own.has(to));
}

/** A node with its neighbours, or an event type's producers and consumers. */
function neighbourScene(graph: MapGraph, focus: MapFocus): MapScene {
  const { at, type } = focus;
  const links = linksInFocus(graph, focus).filter(
    ({ from, isWholeTopic }) => !(isWholeTopic && from === at),
  );
  const orphans = [...graph.unheard, ...graph.unsaid].filter((orphan) => orphan.type === type);
  const ids = new Set([
    ...(at === undefined ? orphans.map(({ machine }) => `machine:${machine}`) : [at]),
    ...links.flatMap(({ from, to }) => [from, to]),
  ]);
  const nodes = graph.nodes.filter(({ id }) => ids.has(id));
  return toScene(nodes, links, { frames: [], isLabelled: true });
}

/** One node per project. If a project is `open`: its own nodes and services, and the projects next to it. */
function projectScene(
  nodes: readonly MapNode[],
  links: readonly MapLink[],
  open: string | undefined,
): MapScene {
  const own = new Set(nodes.filter(({ project }) => project === open).map(({ id }) => id));
  const shownLinks = links.filter(
    ({ from, to }) => open === undefined || own.has(from) || own.has(to),
  );
  const linked = new Set(shownLinks.flatMap(({ from, to }) => [from, to]));
  const near = nodes.filter(({ id }) => open === undefined || own.has(id) || linked.has(id));
  const folded = near.filter(
    ({ id, kind }) => !own.has(id) && (open === undefined || kind === "machine"),
  );
  const foldedIds = new Map(folded.map(({ id, project }) => [id, `project:${project}`]));
  const idOf = (id: string): string => foldedIds.get(id) ?? id;
  return toScene(
    [
      ...near.filter(({ id }) => !foldedIds.has(id)),
      ...projectsOf(folded).map((name) => projectNode(name, nodes)),
    ],
    shownLinks
      .map((link) => ({ ...link, from: idOf(link.from), to: idOf(link.to) }))
      .filter(({ from, to }) => from !== to || own.has(from)),
    { frames: open === undefined ? [] : [open], isLabelled: false },
  );
}

function projectNode(name: string, nodes: readonly MapNode[]): SceneNode {
  const own = nodes.filter(({ project }) => project === name);
  return {
    id: `project:${name}`,
    kind: "project",
    name,
    machines: own.filter(({ kind }) => kind === "machine").length,
    said: own.reduce((sum, { said }) => sum + said, 0),
    openLetters: own.reduce((sum, { openLetters }) => sum + openLetters, 0),
  };
}

/** An external node is drawn with the project with which it exchanges the most event types, to keep its lines short. */
function withProject(node: MapNode, graph: MapGraph): MapNode {
  if (node.kind === "machine") return node;
  const projects = linksInFocus(graph, { at: node.id })
    .map(({ from, to }) => (from === node.id ? to : from))
    .flatMap((other) => graph.nodes.find(({ id }) => id === other)?.project ?? []);
  const [most] = [...groupBy(projects.sort(), (name) => name)].sort(
    ([, one], [, other]) => other.length - one.length,
  );
  return most === undefined ? node : { ...node, project: most[0] };
}

function toScene(
  nodes: readonly SceneNode[],
  links: readonly MapLink[],
  style: Pick<MapScene, "frames" | "isLabelled">,
): MapScene {
  const ids = new Set(nodes.map(({ id }) => id));
  const inside = links.filter(({ from, to }) => ids.has(from) && ids.has(to));
  return {
    ...style,
    nodes: nodes.toSorted((one, other) => one.id.localeCompare(other.id)),
    lines: linesOf(inside, style.isLabelled),
  };
}
