import { Handle, type Node, type NodeProps, Position } from "@xyflow/react";
import { cx } from "@/lib/cx.ts";
import { formatCount, formatPlural } from "@/lib/format-number.ts";
import type { Box } from "@/lib/geometry.ts";
import { Glyph } from "@/ui/glyph.tsx";
import type { GlyphName } from "@/ui/glyph-shapes.tsx";
import { StateOutline } from "@/ui/state-outline.tsx";
import { type MapNode, NODE_KINDS } from "../choreography.ts";

/** The React Flow node for a machine, an external service, a relay or a feed. */ export type MapFlowNode =
  Node<
    {
      readonly node: MapNode;
      readonly box: Box;
      readonly isSelected: boolean;
      readonly isFaint: boolean;
      readonly orphans: Orphans | undefined;
      readonly onSelect: () => void;
      readonly onFocus: () => void;
    },
    "place"
  >;

/** Counts of findings and dead letters are shown inside the node, so that edges do not cover them. */
export function MapNodeView({ data }: NodeProps<MapFlowNode>) {
  const { node, box, isSelected, isFaint, orphans, onSelect, onFocus } = data;
  const { glyph } = NODE_KINDS[node.kind];
  const isMachine = node.kind === "machine";
  return (
    <div className="pointer-events-auto relative size-full">
      <Handle type="target" position={Position.Top} isConnectable={false} className="invisible" />
      <Handle
        type="source"
        position={Position.Bottom}
        isConnectable={false}
        className="invisible"
      />
      {isMachine ? (
        <StateOutline
          outline={isSelected ? "visited" : "rest"}
          width={box.width}
          height={box.height}
          double={false}
        />
      ) : (
        <span className="absolute inset-0 rounded-2 border border-dashed border-line-control bg-surface-2" />
      )}
      <button
        type="button"
        data-place={node.id}
        aria-pressed={isSelected}
        aria-label={accessibleName(node, orphans)}
        title={node.name}
        onClick={onSelect}
        onFocus={({ currentTarget }) => currentTarget.matches(":focus-visible") && onFocus()}
        className={cx(
          "relative flex h-full w-full flex-col justify-center rounded-2! px-2.5 text-left",
          isSelected && "outline-2 outline-offset-2 outline-focus",
        )}
      >
        <span className={cx("flex w-full items-center gap-1.5", node.openLetters > 0 && "pr-14")}>
          <Glyph name={glyph} size="sm" className="text-ink-3" />
          <b
            className={cx(
              "min-w-0 flex-1 truncate",
              isFaint ? "font-normal text-ink-3" : "font-semibold",
            )}
          >
            {node.name}
          </b>
        </span>{" "}
        <span
          className={cx(
            "w-full truncate text-11",
            orphans && "pr-11",
            isFaint ? "text-ink-3" : "text-ink-2",
          )}
        >
          {nodeSummary(node)}
        </span>
      </button>
      {orphans && (
        <span
          title={describeOrphans(orphans)}
          className="absolute right-1.5 bottom-1.5 inline-flex h-4.5 items-center gap-1 rounded-full border border-amber bg-surface px-[7px] text-11 leading-none font-strong text-amber"
        >
          <Glyph name={orphanGlyph(orphans)} size="sm" />
          {formatCount(orphans.unheard + orphans.unsaid)}
        </span>
      )}
      {node.openLetters > 0 && (
        <span className="pointer-events-none absolute top-2 right-1.5 inline-flex h-4.5 items-center gap-1 rounded-full border border-red bg-surface px-[7px] text-11 leading-none font-strong text-red">
          <Glyph name="st-dead" size="sm" />
          {formatCount(node.openLetters)}
        </span>
      )}
    </div>
  );
}

interface Orphans {
  readonly unheard: number;
  readonly unsaid: number;
}

/**
 * The icon for a node's findings, matching the findings list. A node with both unconsumed and unproduced types gets a
 * neutral icon.
 */
function orphanGlyph({ unheard, unsaid }: Orphans): GlyphName {
  if (unheard > 0 && unsaid > 0) return "info";
  return unsaid > 0 ? "gap" : "external";
}

function describeOrphans({ unheard, unsaid }: Orphans): string {
  return [
    unheard > 0 && `${formatPlural(unheard, "type")} with no consumer`,
    unsaid > 0 && `${formatPlural(unsaid, "type")} with no producer`,
  ]
    .filter(Boolean)
    .join(", ");
}

function nodeSummary({ kind, version, active = 0, said }: MapNode): string {
  if (kind === "service" && said > 0) return `observed, ${formatCount(said)} recorded`;
  if (kind !== "machine") return NODE_KINDS[kind].words;
  return `v${version}, ${active === 0 ? "none in flight" : `${formatCount(active)} in flight`}`;
}

/** The accessible name starts with the visible text, so that voice control users can speak it. */
function accessibleName(node: MapNode, orphans: Orphans | undefined): string {
  const { kind, name, openLetters } = node;
  return [
    `${name} ${nodeSummary(node)}`,
    kind === "machine" && NODE_KINDS.machine.words,
    openLetters > 0 && formatPlural(openLetters, "dead letter"),
    orphans && describeOrphans(orphans),
  ]
    .filter(Boolean)
    .join(", ");
}
