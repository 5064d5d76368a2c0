import { groupBy } from "@sagascope/core/internal/group-by";
import { type EnvelopeFacts, type EnvelopeStatus, laneOf } from "./envelope-facts.ts";
import type { Causation } from "./read-causation.ts";
import { shortHash } from "./short-hash.ts";

/**
 * Envelopes with the same cause and type (or lane) are merged into one box, called a stack, when there are more than
 * this many.
 */
export const FOLD_ABOVE = 6;
/** How many envelopes of a stack one click reveals, and how many are shown initially when grouping is off. */
export const PAGE = 24;
/** The most boxes drawn by default. `BOXES_MAX_OPENED` is the higher limit for boxes that the user has expanded. */
export const BOXES_MAX = 240;
export const BOXES_MAX_OPENED = 600;
/** The most sibling boxes under one cause. Above this, coarser groups are used. */
const SIBLINGS_MAX = 40;

/** How repeated envelopes are grouped. */
export type Grouping = "type" | "lane" | "none";

/** The user's choices of what to group, expand and collapse. */
export interface Folding {
  readonly by: Grouping;
  /**
   * By stack key, how many pages of the stack are shown. A box key in this map means that the user expanded the box
   * beyond the default box limit.
   */
  readonly opened: Readonly<Record<string, number>>;
  /** The keys of collapsed boxes, whose descendants are hidden. */
  readonly shut: readonly string[];
  /** The id of an envelope that always gets its own box. So does every envelope in its chain of causes. */
  readonly reveal?: string;
}

export const DEFAULT_FOLDING: Folding = { by: "type", opened: {}, shut: [] };

/**
 * One box of the drawing: an envelope, a stack of similar envelopes, a gap for unrecorded causes, or an expected
 * envelope.
 */
export interface GraphItem {
  /** The envelope's id, or `stack …`, `gap …` or `expected …`. It does not change when envelopes are added. */
  readonly id: string;
  /** A short key that identifies the box in the URL when it is expanded or collapsed. */
  readonly key: string;
  readonly kind: "envelope" | "stack" | "gap" | "expected";
  /** The first envelope's type. For a gap, the missing id. */
  readonly type: string;
  /** The number of distinct types. */
  readonly types: number;
  readonly lane: string;
  /** The number of causation links between this box and the root of its tree. */
  readonly hop: number;
  /** The first envelope's position in the causal order. */
  readonly rank: number;
  /** The id of the box that caused this one. */
  readonly cause: string | undefined;
  readonly first: EnvelopeFacts | undefined;
  /** The number of envelopes. For a gap, the number of missing causes. */
  readonly count: number;
  /** A stack's key in `Folding.opened`. */
  readonly group: string | undefined;
  /** The most severe status among the box's envelopes, so that a stack never hides a dead letter. */
  readonly status: EnvelopeStatus | "gap" | "expected";
  /** The number of dead-lettered envelopes in the box. `dead` is the first of them. */
  readonly deadCount: number;
  readonly dead: EnvelopeFacts | undefined;
  readonly laterFailure?: EnvelopeFacts["laterFailure"];
  readonly attempts: number;
  /** When the box's first envelope was recorded. */
  readonly fromMs: number;
  /** The number of direct and indirect descendants, whether drawn or not. */
  readonly after: number;
  /** Whether the box is collapsed, which hides its descendants. */
  readonly isCollapsed: boolean;
}

type MutableItem = { -readonly [Key in keyof GraphItem]: GraphItem[Key] };

interface Level {
  readonly cause: MutableItem | undefined;
  readonly envelopes: readonly EnvelopeFacts[];
}

/**
 * Stacks repeated envelopes and collapses boxes beyond the limit, so that a conversation of any size becomes at most a
 * few hundred boxes. Every envelope is counted: it has its own box, is in a stack, or is a descendant of a collapsed
 * box.
 */
export function foldEnvelopes(
  causation: Causation,
  folding: Folding = DEFAULT_FOLDING,
  boxesMax = BOXES_MAX,
): readonly GraphItem[] {
  const reveal = pathTo(causation, folding.reveal);
  const shut = new Set(folding.shut);
  const items: MutableItem[] = [];
  const levels: Level[] = [
    { cause: undefined, envelopes: causation.roots },
    ...gapsOf(causation, reveal),
  ];
  // The queue grows during the loop. It is read by index, because `shift` would take quadratic time.
  for (let at = 0; at < levels.length; at++) {
    const level = levels[at];
    if (!level) break;
    if (level.cause?.kind === "gap") items.push(level.cause);
    const made = itemsOf(causation, level, folding, reveal);
    if (level.cause && isClosed(level.cause, level.envelopes, items.length + made.length)) {
      level.cause.isCollapsed = true;
      continue;
    }
    for (const { item, members } of made) {
      items.push(item);
      const next = members.flatMap(({ id }) => causation.effectsOf.get(id) ?? []);
      if (next.length > 0) levels.push({ cause: item, envelopes: next });
    }
  }
  return items;

  function isClosed(
    cause: MutableItem,
    effects: readonly EnvelopeFacts[],
    wouldBe: number,
  ): boolean {
    if (shut.has(cause.key)) return true;
    if (effects.some(({ id }) => reveal.has(id))) return false;
    return wouldBe > (cause.key in folding.opened ? BOXES_MAX_OPENED : boxesMax);
  }
}

function pathTo({ byId, causeOf }: Causation, id: string | undefined): ReadonlySet<string> {
  const path = new Set<string>();
  for (let at = id; at !== undefined && byId.has(at); at = causeOf.get(at)) path.add(at);
  return path;
}

interface MadeItem {
  readonly item: MutableItem;
  readonly members: readonly EnvelopeFacts[];
}

function itemsOf(
  causation: Causation,
  { cause, envelopes }: Level,
  { by, opened }: Folding,
  reveal: ReadonlySet<string>,
): readonly MadeItem[] {
  const foldAbove = by === "none" ? PAGE : FOLD_ABOVE;
  const groupsWhere = (isFailed: boolean) =>
    groupsOf(
      envelopes.filter((one) => hasFailed(one) === isFailed),
      by,
      foldAbove,
    );
  const failed = [...groupsWhere(true)].map(
    ([name, members]) => [`failed: ${name}`, members] as const,
  );
  return [...failed, ...groupsWhere(false)].flatMap(([name, members]): MadeItem[] => {
    const id = `stack ${cause?.id ?? "first"} > ${name}`;
    const group = shortHash(id);
    const one = (each: EnvelopeFacts) => makeItem(causation, each.id, "envelope", [each], cause);
    if (members.length <= foldAbove) return members.map(one);
    const shown = (opened[group] ?? 0) * PAGE + (by === "none" ? PAGE : 0);
    const single = members.filter((each, at) => at < shown || reveal.has(each.id));
    const rest = members.filter((each, at) => at >= shown && !reveal.has(each.id));
    if (rest.length <= 1) return members.map(one);
    return [...single.map(one), makeItem(causation, id, "stack", rest, cause, group)];
  });
}

/** Such an envelope never shares a stack with healthy ones. */
function hasFailed({ status, laterFailure }: EnvelopeFacts): boolean {
  return status === "dead-letter" || laterFailure !== undefined;
}

/** Groups by type and lane if that fits `SIBLINGS_MAX`, else by lane, else into a single group. */
function groupsOf(
  envelopes: readonly EnvelopeFacts[],
  by: Grouping,
  foldAbove: number,
): ReadonlyMap<string, EnvelopeFacts[]> {
  const byLane = () => groupBy(envelopes, laneOf);
  const fine = by === "lane" ? byLane() : groupBy(envelopes, (one) => `${laneOf(one)} ${one.type}`);
  const boxes = (groups: ReadonlyMap<string, readonly unknown[]>) =>
    [...groups.values()].reduce((sum, { length }) => sum + (length > foldAbove ? 1 : length), 0);
  if (boxes(fine) <= SIBLINGS_MAX) return fine;
  const coarse = byLane();
  return boxes(coarse) <= SIBLINGS_MAX ? coarse : new Map([["all", [...envelopes]]]);
}

const STATUS_PRECEDENCE: readonly EnvelopeStatus[] = ["dead-letter", "waiting", "recorded"];

function makeItem(
  causation: Causation,
  id: string,
  kind: "envelope" | "stack",
  members: readonly EnvelopeFacts[],
  cause: MutableItem | undefined,
  group?: string,
): MadeItem {
  const [first] = members;
  const sum = (of: (one: EnvelopeFacts) => number) =>
    members.reduce((total, each) => total + of(each), 0);
  const most = (of: (one: EnvelopeFacts) => number, start: number) =>
    members.reduce((so, each) => Math.max(so, of(each)), start);
  const item: MutableItem = {
    id,
    kind,
    group,
    first,
    key: shortHash(id),
    type: first?.type ?? "",
    types: new Set(members.map(({ type }) => type)).size,
    lane: first ? laneOf(first) : "",
    hop: cause ? cause.hop + 1 : 0,
    rank: first ? (causation.rankOf.get(first.id) ?? 0) : 0,
    cause: cause?.id,
    count: members.length,
    status:
      STATUS_PRECEDENCE.find((one) => members.some(({ status }) => status === one)) ?? "recorded",
    deadCount: sum(({ status }) => (status === "dead-letter" ? 1 : 0)),
    dead: members.find(({ status }) => status === "dead-letter"),
    laterFailure: members.find(({ laterFailure }) => laterFailure)?.laterFailure,
    attempts: most(({ attempts }) => attempts ?? 1, 1),
    fromMs: -most(({ atMs }) => -atMs, Number.NEGATIVE_INFINITY),
    after: sum((each) => causation.afterOf.get(each.id) ?? 0),
    isCollapsed: false,
  };
  return { item, members };
}

/**
 * Creates a gap box for each unrecorded cause. If there are many, gaps whose effects are in the same lane share one
 * box.
 */
function gapsOf(causation: Causation, reveal: ReadonlySet<string>): readonly Level[] {
  const gaps = [...causation.gaps].map(([id, hanging]) => ({ ids: [id], hanging }));
  const byLane = groupBy(gaps, ({ hanging: [first] }) => (first ? laneOf(first) : ""));
  const tooManyLanes = byLane.size > SIBLINGS_MAX;
  const groups = tooManyLanes ? new Map([["all", gaps]]) : byLane;
  return [...groups.values()].flatMap((alike) => {
    const isAlone = ({ hanging }: (typeof alike)[number]) =>
      alike.length <= FOLD_ABOVE || hanging.some(({ id }) => reveal.has(id));
    const rest = alike.filter((one) => !isAlone(one));
    const together =
      rest.length === 0
        ? []
        : [{ ids: rest.flatMap(({ ids }) => ids), hanging: rest.flatMap((one) => one.hanging) }];
    return [...alike.filter(isAlone), ...together].map(({ ids, hanging }) => ({
      cause: gapItem(causation, ids, hanging),
      envelopes: hanging,
    }));
  });
}

/** A gap is placed in the lane of its effects, since its own lane is unknown. */
function gapItem(
  causation: Causation,
  ids: readonly string[],
  hanging: readonly EnvelopeFacts[],
): MutableItem {
  const id = ids.length === 1 ? `gap ${ids[0]}` : `gaps ${ids.length} ${ids[0]}`;
  const { item } = makeItem(causation, id, "stack", hanging, undefined);
  return {
    ...item,
    kind: "gap",
    type: ids[0] ?? "",
    status: "gap",
    first: undefined,
    count: ids.length,
    deadCount: 0,
    dead: undefined,
    laterFailure: undefined,
    attempts: 1,
    rank: item.rank - 0.5, // the gap sorts before the envelopes that it caused
    after: item.after + hanging.length,
  };
}
