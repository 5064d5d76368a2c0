import { Handle, type Node, type NodeProps, Position } from "@xyflow/react";
import { cx } from "@/lib/cx.ts";
import { formatCount, formatPlural } from "@/lib/format-number.ts";
import type { Box } from "@/lib/geometry.ts";
import { Glyph } from "@/ui/glyph.tsx";
import { StateOutline } from "@/ui/state-outline.tsx";
import { TONE_TEXT } from "@/ui/state-table.ts";
import { NODE_KINDS } from "../choreography.ts";
import type { PlacedCallout } from "../layout/place-callouts.ts";
import type { NodeMark } from "../path/path-marks.ts";
import type { SceneNode } from "../scene/map-scene.ts";

interface PlaceData {
  readonly node: SceneNode;
  readonly box: Box;
  readonly isSelected: boolean;
  /** Whether a subject's path is drawn. The counts of all subjects are then hidden, because they would seem to be its own. */
  readonly hasPath: boolean;
  readonly mark: NodeMark | undefined;
  readonly callout: PlacedCallout | undefined;
  readonly orphans: { readonly unheard: number; readonly unsaid: number } | undefined;
  readonly onSelect: () => void;
  readonly onFocus: () => void;
}

export type PlaceNode = Node<Readonly<PlaceData>, "place">;
export type FrameNode = Node<
  Pick<PlaceData, "onSelect" | "onFocus"> & { readonly project: string },
  "frame"
>;

const BADGE =
  "inline-flex h-4.5 items-center gap-1 rounded-full border bg-surface px-1.5 text-12 leading-none font-strong";

/** A machine, an external node, a project or a step. Except on a step, badges sit on the border, so that they never change its size. */
export function MapNodeView({ data }: NodeProps<PlaceNode>) {
  const { node, box, isSelected, hasPath, mark, callout, orphans, onSelect, onFocus } = data;
  const isExternal = !["machine", "project", "event"].includes(node.kind);
  const isFaint = hasPath && mark === undefined;
  const unmarked = node.quiet ? "warning" : "rest";
  const description = describe(data);
  const over = ({ x, y, ...size }: Box) => ({ left: x - box.x, top: y - box.y, ...size });
  return (
    <div className="pointer-events-auto relative size-full">
      <Handle type="target" position={Position.Top} isConnectable={false} className="invisible" />
      <Handle
        type="source"
        position={Position.Bottom}
        isConnectable={false}
        className="invisible"
      />
      <StateOutline
        outline={mark?.outline ?? (isFaint ? "unreachable" : isSelected ? "active" : unmarked)}
        width={box.width}
        height={box.height}
        double={false}
        {...(isExternal && { radius: 16, className: "o-external" })}
      />
      <button
        type="button"
        data-place={node.id}
        data-mark={mark?.outline}
        aria-pressed={isSelected}
        aria-label={description}
        title={description}
        onClick={onSelect}
        onFocus={({ currentTarget }) => currentTarget.matches(":focus-visible") && onFocus()}
        className={cx(
          "relative flex size-full flex-col justify-center pr-1.5 pl-2.5 text-left hover:bg-ink/5",
          isExternal ? "rounded-[16px]!" : "rounded-2!",
          hasPath && isSelected && "ring-2 ring-ink",
        )}
      >
        <span className="flex w-full items-center gap-1.5">
          {node.places && mark ? (
            <span className={cx(BADGE, "flex-none whitespace-nowrap", TONE_TEXT[mark.tone])}>
              {node.places}
            </span>
          ) : (
            <Glyph
              name={mark?.glyph ?? NODE_KINDS[node.kind].glyph}
              size="sm"
              className={mark ? TONE_TEXT[mark.tone] : "text-ink-3"}
            />
          )}{" "}
          <span className={cx("truncate", isFaint ? "text-ink-3" : !isExternal && "font-semibold")}>
            {node.name}
          </span>
        </span>{" "}
        {node.kind === "project" && <span className="text-ink-2">{summaryOf(node)}</span>}
      </button>
      {mark && callout && (
        <span className={cx("pointer-events-none", TONE_TEXT[mark.tone])}>
          <span className="absolute bg-current" style={over(callout.stem)} />
          <span
            data-callout={node.id}
            className="absolute flex items-center justify-center rounded-1 bg-current px-1 font-strong"
            style={over(callout.box)}
          >
            <span className="truncate text-surface">{mark.text}</span>
          </span>
        </span>
      )}
      {!hasPath && (
        <span
          className={cx(
            "pointer-events-none absolute flex gap-1",
            node.kind === "event" ? "inset-y-0 right-1.5 items-center" : "-top-2.5 right-1",
          )}
        >
          {orphans && (
            <span className={cx(BADGE, "text-amber")}>
              <Glyph name="info" size="xs" />
              {formatCount(orphans.unheard + orphans.unsaid)}
            </span>
          )}
          {node.quiet && (
            <span className={cx(BADGE, "whitespace-nowrap text-amber")}>
              <Glyph name="st-stuck" size="xs" />
              {node.quiet}
            </span>
          )}
          {node.openLetters > 0 && (
            <span className={cx(BADGE, "text-red")}>
              <Glyph name="st-dead" size="xs" />
              {formatCount(node.openLetters)}
            </span>
          )}
        </span>
      )}
    </div>
  );
}

/** The frame around a project's nodes. */
export function MapFrameView({ data }: NodeProps<FrameNode>) {
  return (
    <div className="size-full rounded-4 border border-line bg-bg">
      <button
        type="button"
        aria-label={`${data.project}, project`}
        onClick={data.onSelect}
        onFocus={({ currentTarget }) => currentTarget.matches(":focus-visible") && data.onFocus()}
        className="pointer-events-auto flex h-7.5 max-w-full items-center gap-1.5 px-3.5 font-semibold text-ink-2 hover:text-ink"
      >
        <Glyph name={NODE_KINDS.project.glyph} size="sm" className="text-ink-3" />
        <span className="truncate">{data.project}</span>
      </button>
    </div>
  );
}

function summaryOf({ kind, machines = 0 }: SceneNode): string {
  return kind === "project" ? formatPlural(machines, "machine") : NODE_KINDS[kind].words;
}

/** The accessible name starts with the visible text, so that voice control users can speak it. */
function describe({ node, hasPath, mark, orphans }: PlaceData): string {
  const facts = hasPath
    ? [mark?.text ?? "not on the path"]
    : [
        node.active && `${formatCount(node.active)} in flight`,
        node.quiet,
        node.openLetters && formatPlural(node.openLetters, "dead letter"),
        orphans?.unheard && `${formatPlural(orphans.unheard, "type")} with no consumer`,
        orphans?.unsaid && `${formatPlural(orphans.unsaid, "type")} with no producer`,
      ];
  const name = node.places ? `${node.places} ${node.name}` : node.name;
  return [name, summaryOf(node), ...facts].filter(Boolean).join(", ");
}
