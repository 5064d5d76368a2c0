"use client";

import { type ModelStep, namedStepsOf } from "@sagascope/core/internal/sagas";
import { type Node, ReactFlow, ViewportPortal } from "@xyflow/react";
import { type RefObject, useEffect, useLayoutEffect, useMemo, useRef, useState } from "react";
import { cx } from "@/lib/cx.ts";
import type { Box } from "@/lib/geometry.ts";
import { ArrowLine } from "@/ui/arrow-line.tsx";
import { READ_ONLY_FLOW } from "@/ui/flow-props.ts";
import { layoutSteps } from "./layout-steps.ts";
import type { StepMarks } from "./step-marks.ts";
import { GroupNode, StepNode, type StepNodeType } from "./step-node.tsx";
import { declarationText } from "./step-styles.ts";
import "@xyflow/react/dist/base.css";

const NODE_TYPES = { step: StepNode, parallel: GroupNode } as const;
/** What fits below a repair form on a laptop's first screen. */
const REGULAR_HEIGHT_MAX = 290;

interface SagaDiagramProps {
  readonly steps: readonly ModelStep[];
  readonly marks: StepMarks | undefined;
  /** The step to scroll to, if the diagram is higher than `className` allows. */
  readonly focus?: string | undefined;
  readonly selected?: string | undefined;
  /** Whether a long saga may omit the statuses that are not prominent, in order to leave room for a repair form. */
  readonly mayBeCompact?: boolean;
  readonly onSelect: (step: string) => void;
  readonly className?: string;
}

/** A saga's declared steps, without those between rounds. It always fits its width, so it scrolls with the page instead of panning and zooming. */
export function SagaDiagram(props: SagaDiagramProps) {
  const { steps, marks, focus, selected, mayBeCompact, onSelect, className } = props;
  const compactAbove = mayBeCompact ? REGULAR_HEIGHT_MAX : undefined;
  const scroller = useRef<HTMLElement>(null);
  const { width, height } = useSize(scroller);
  const layout = useMemo(
    () => (width > 0 ? layoutSteps(namedStepsOf({ steps }), width, compactAbove) : undefined),
    [steps, width, compactAbove],
  );
  const boxes = new Map(layout?.steps.map(({ name, box }) => [name, box]));
  const focused = boxes.get(focus ?? "");
  const focusY = focused && focused.y + focused.height / 2;
  useEffect(() => {
    const element = scroller.current;
    if (element && focusY !== undefined) element.scrollTop = focusY - height / 2;
  }, [focusY, height]);
  const nodes: Node[] = [
    ...(layout?.groups ?? []).map(({ name, box }) => ({
      ...placed(name, box),
      type: "parallel",
      data: { name },
    })),
    ...steps.flatMap((step): StepNodeType[] => {
      const { name } = step;
      const box = boxes.get(name);
      const data = {
        step,
        description: declarationText(step, steps),
        mark: marks?.get(name),
        isSelected: name === selected,
        isCompact: layout?.isCompact === true,
        onSelect,
      };
      return box ? [{ ...placed(name, box), type: "step", data }] : [];
    }),
  ];
  return (
    <figure
      ref={scroller}
      aria-label="Saga diagram"
      className={cx("flex overflow-x-hidden overflow-y-auto [scrollbar-gutter:stable]", className)}
    >
      {layout && (
        <div className="my-auto w-full **:touch-auto!" style={{ height: layout.height }}>
          <ReactFlow
            {...READ_ONLY_FLOW}
            nodes={nodes}
            nodeTypes={NODE_TYPES}
            panOnDrag={false}
            zoomOnScroll={false}
            zoomOnPinch={false}
            zoomActivationKeyCode={null}
            selectionKeyCode={null}
            deleteKeyCode={null}
            preventScrolling={false}
          >
            <ViewportPortal>
              <svg aria-hidden="true" width={layout.width} height={layout.height}>
                {layout.arrows.map(({ to, points }) => (
                  <g
                    key={to}
                    className={cx(
                      "arrow",
                      marks?.get(to)?.isReached === false ? "a-untaken" : "a-rest",
                    )}
                  >
                    <ArrowLine points={points} />
                  </g>
                ))}
              </svg>
            </ViewportPortal>
          </ReactFlow>
        </div>
      )}
    </figure>
  );
}

function placed(id: string, { x, y, width, height }: Box): Omit<Node, "data"> {
  return { id, position: { x, y }, width, height };
}

function useSize(ref: RefObject<HTMLElement | null>): Pick<Box, "width" | "height"> {
  const [size, setSize] = useState({ width: 0, height: 0 });
  useLayoutEffect(() => {
    const element = ref.current;
    if (!element) return;
    const measure = (): void =>
      setSize({ width: element.clientWidth, height: element.clientHeight });
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, [ref]);
  return size;
}
