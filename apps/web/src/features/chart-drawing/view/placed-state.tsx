"use client";

import { Handle, type NodeProps, Position } from "@xyflow/react";
import { cx } from "../../../lib/cx.ts";
import { useTimeZone } from "../../../lib/use-now.ts";
import { ContainerNode } from "./container-node.tsx";
import { describeState, formatFact } from "./describe-state.ts";
import type { StateFlowNode } from "./flow-elements.ts";
import { StateNode } from "./state-node.tsx";

/**
 * A state on the canvas. A transparent button covers it (for a container, only its title), and the button's accessible
 * name describes everything that is drawn. The canvas handles the button's clicks and keys.
 */
export function PlacedState({ data }: NodeProps<StateFlowNode>) {
  const { node, mark, difference, isSelected, isSelectable } = data;
  const zone = useTimeZone();
  const Drawn = node.isContainer ? ContainerNode : StateNode;
  return (
    <>
      <div
        aria-hidden="true"
        className={cx("placed-state", node.isContainer ? "placed-container" : "placed-leaf")}
        data-selected={isSelected || undefined}
      >
        {data.hasSeparator && (
          <svg className="absolute -top-[3px] h-px w-full overflow-visible" aria-hidden="true">
            <path d={`M0 0H${node.box.width}`} stroke="var(--line-control)" strokeDasharray="5 4" />
          </svg>
        )}
        <Drawn node={{ ...node, ...node.box }} mark={mark} difference={difference} />
      </div>
      <button
        type="button"
        data-state={node.path}
        data-mark={mark?.mark ?? "rest"}
        data-container={node.isContainer || undefined}
        data-difference={difference}
        tabIndex={data.isTabStop ? 0 : -1}
        title={mark?.fact && formatFact(mark.fact, zone)}
        aria-label={describeState(node, mark, zone, difference)}
        aria-description={data.description}
        aria-pressed={isSelectable ? isSelected : undefined}
        className={cx(
          "nopan pointer-events-auto absolute top-0 left-0 z-10 w-full rounded-2!",
          node.isContainer ? "h-6.5" : "h-full",
          isSelectable ? "cursor-pointer" : "cursor-default!",
        )}
      />
      <Handle type="source" position={Position.Right} isConnectable={false} className="invisible" />
    </>
  );
}
