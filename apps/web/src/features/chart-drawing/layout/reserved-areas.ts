import type { Box } from "../../../lib/geometry.ts";
import { textWidth } from "../../../lib/text-width.ts";
import type { DrawingNode } from "../build/drawing.ts";
import type { ChartLayout, PlacedNode } from "./chart-layout.ts";

/** An area reserved for a container title or a timer pill, which arrow labels must avoid. */
export interface ReservedArea {
  readonly name: string;
  readonly box: Box;
}

/** The distance from a container's left edge to its title. */
export const TITLE_LEFT = 14;
const TITLE_TOP = 10;
const TITLE_PX = 11;
const REGION_TITLE_TOP = 6;
const REGION_TITLE_PX = 11;
const TITLE_HEIGHT = 16;
const FACT_PX = 11;
/** The width of the icon before a title, including its gap, and the gap before the title's details. */
const TITLE_GLYPH = 18;
const TITLE_GAP = 6;
/** Space reserved for the visit count after a title. Two digits are enough in practice. */
const VISITS_WIDEST = "99×";

const PILL_HEIGHT = 18;
/** How far a timer pill extends below its state. */
const PILL_BELOW = 9;
const PILL_WIDTH = Math.ceil(textWidth("59 min 59 s", "name", 11)) + 32;
const PILL_RIGHT = 8;
const PILL_RIGHT_IN_CONTAINER = 14;
/** The timer pill is centred on states narrower than this. */
const PILL_CENTRED_UNDER = 100;

/** The areas of container titles and timer pills. No label may overlap them, and no arrow may cross a title. */
export function reservedAreas({ nodes }: Pick<ChartLayout, "nodes">): {
  readonly titles: readonly ReservedArea[];
  readonly pills: readonly ReservedArea[];
} {
  return {
    titles: nodes
      .filter((node) => node.isContainer)
      .map((node) => ({ name: `title of ${node.path}`, box: titleBox(node) })),
    pills: nodes
      .filter((node) => node.hasTimer)
      .map((node) => ({ name: `pill of ${node.path}`, box: pillBox(node) })),
  };
}

/** The width of a container's name and details, with space for the icon and visit count that an instance may add. */
export function titleWidth(node: TitledNode): number {
  const name =
    TITLE_GLYPH + textWidth(node.name, "name", node.isRegion ? REGION_TITLE_PX : TITLE_PX);
  const facts = [
    node.kind === "parallel" ? `${node.children.length} regions` : undefined,
    VISITS_WIDEST,
    ...node.services,
  ].filter((fact) => fact !== undefined);
  const after = node.isRegion ? 0 : TITLE_GAP + textWidth(facts.join(", "), "label", FACT_PX);
  return name + after;
}

type TitledNode = Pick<DrawingNode, "name" | "kind" | "children" | "services" | "isRegion">;

function titleBox(node: PlacedNode): Box {
  const { x, y, width } = node.box;
  return {
    x: x + TITLE_LEFT,
    y: y + (node.isRegion ? REGION_TITLE_TOP : TITLE_TOP),
    width: Math.min(titleWidth(node), width - 2 * TITLE_LEFT),
    height: TITLE_HEIGHT,
  };
}

function pillBox({ box, isContainer }: PlacedNode): Box {
  const right = isContainer ? PILL_RIGHT_IN_CONTAINER : PILL_RIGHT;
  const x =
    !isContainer && box.width < PILL_CENTRED_UNDER
      ? box.x + (box.width - PILL_WIDTH) / 2
      : box.x + box.width - right - PILL_WIDTH;
  const y = box.y + box.height + PILL_BELOW - PILL_HEIGHT;
  return { x, y, width: PILL_WIDTH, height: PILL_HEIGHT };
}
