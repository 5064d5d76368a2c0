import { svgColour } from "./css-colour.ts";

const SVG = "http://www.w3.org/2000/svg";

/** The drawing's pan and zoom, for converting page coordinates to drawing coordinates. */
export interface Frame {
  readonly left: number;
  readonly top: number;
  readonly zoom: number;
}

/** Converts an element and its descendants to plain SVG, with all styles as attributes. */
export function toSvgElements(element: Element, frame: Frame): readonly SVGElement[] {
  if (element.classList.contains("sr-only")) return [];
  if (element instanceof SVGSVGElement) return [svgPart(element, frame)];
  if (!(element instanceof HTMLElement)) return [];
  const style = getComputedStyle(element);
  if (style.display === "none" || style.visibility === "hidden") return [];
  const children = [...element.childNodes].flatMap((child) => {
    if (child instanceof Element) return toSvgElements(child, frame);
    return child instanceof Text ? textPart(child, element, style, frame) : [];
  });
  return [...boxPart(element, style, frame), ...children];
}

function toDrawingBox(rect: DOMRect, { left, top, zoom }: Frame) {
  return {
    x: (rect.left - left) / zoom,
    y: (rect.top - top) / zoom,
    width: rect.width / zoom,
    height: rect.height / zoom,
  };
}

function createSvgElement(
  name: string,
  attributes: Readonly<Record<string, string | number>>,
): SVGElement {
  const element = document.createElementNS(SVG, name) as SVGElement;
  for (const [key, value] of Object.entries(attributes)) {
    element.setAttribute(
      key,
      typeof value === "number" ? String(Math.round(value * 100) / 100) : value,
    );
  }
  return element;
}

/** Converts an element's background and border. Returns no elements if it has neither. */
function boxPart(element: HTMLElement, style: CSSStyleDeclaration, frame: Frame): SVGElement[] {
  const fill = svgColour(style.backgroundColor);
  const line = svgColour(style.borderTopColor);
  const lineWidth =
    style.borderTopStyle === "none" ? 0 : Number.parseFloat(style.borderTopWidth) || 0;
  const isHatched = element.classList.contains("hatched");
  if (fill.opacity === 0 && lineWidth === 0 && !isHatched) return [];
  const { x, y, width, height } = toDrawingBox(element.getBoundingClientRect(), frame);
  if (width === 0 || height === 0) return [];
  const round = style.borderTopLeftRadius;
  const radius = round.endsWith("%") ? width / 2 : Number.parseFloat(round) || 0;
  const box = {
    x: x + lineWidth / 2,
    y: y + lineWidth / 2,
    width: width - lineWidth,
    height: height - lineWidth,
    rx: Math.min(radius, width / 2, height / 2),
  };
  const rect = createSvgElement("rect", {
    ...box,
    fill: fill.colour,
    "fill-opacity": fill.opacity,
    ...(lineWidth > 0
      ? { stroke: line.colour, "stroke-opacity": line.opacity, "stroke-width": lineWidth }
      : {}),
    ...dashes(style.borderTopStyle),
  });
  const halo = element.classList.contains("token")
    ? [
        createSvgElement("circle", {
          cx: x + width / 2,
          cy: y + height / 2,
          r: width / 2 + HALO,
          fill: fill.colour,
          "fill-opacity": 0.2,
        }),
      ]
    : [];
  const hatch = isHatched ? [createSvgElement("rect", { ...box, fill: "url(#hatch)" })] : [];
  return [...halo, rect, ...hatch];
}

/** The width of the halo around a token. Matches the token's shadow in `chart.css`. */
const HALO = 5;

function dashes(style: string): Record<string, string> {
  if (style === "dashed") return { "stroke-dasharray": "7 4" };
  return style === "dotted" ? { "stroke-dasharray": "2 3" } : {};
}

const ELLIPSIS = "…";
/** The distance from the middle of a text line to its baseline, as a fraction of the font size. */
const BASELINE = 0.35;

function textPart(
  node: Text,
  parent: HTMLElement,
  style: CSSStyleDeclaration,
  frame: Frame,
): SVGElement[] {
  const text = node.data.replace(/\s+/g, " ").trim();
  if (text === "") return [];
  const range = document.createRange();
  range.selectNodeContents(node);
  const place = toDrawingBox(range.getBoundingClientRect(), frame);
  const room = toDrawingBox(parent.getBoundingClientRect(), frame);
  const size = Number.parseFloat(style.fontSize);
  const { colour, opacity } = svgColour(style.color);
  const element = createSvgElement("text", {
    x: place.x,
    y: place.y + place.height / 2 + size * BASELINE,
    fill: colour,
    "fill-opacity": opacity,
    ...fontOf(style),
  });
  element.textContent = truncateOverflow(
    text,
    place.x + place.width - (room.x + room.width),
    place.width,
    style,
  );
  return [element];
}

/** Truncates overflowing text with an ellipsis, as CSS does on the page. */
function truncateOverflow(
  text: string,
  over: number,
  width: number,
  style: CSSStyleDeclaration,
): string {
  if (over <= 1 || style.overflow === "visible") return text;
  const kept = Math.max(1, Math.floor(text.length * (1 - over / width)) - 1);
  return text.slice(0, kept) + ELLIPSIS;
}

function fontOf(style: CSSStyleDeclaration): Record<string, string> {
  return {
    "font-family": style.fontFamily.replaceAll('"', "'"),
    "font-size": style.fontSize,
    "font-weight": style.fontWeight,
    ...(style.letterSpacing === "normal" ? {} : { "letter-spacing": style.letterSpacing }),
  };
}

/** Copies a nested SVG at its position, with computed styles as attributes so that it needs no stylesheet. */
function svgPart(svg: SVGSVGElement, frame: Frame): SVGElement {
  const { x, y, width } = toDrawingBox(svg.getBoundingClientRect(), frame);
  const scale = svg.viewBox.baseVal.width > 0 ? width / svg.viewBox.baseVal.width : 1;
  const group = createSvgElement("g", {
    transform: `translate(${round(x)} ${round(y)}) scale(${round(scale)})`,
  });
  for (const child of svg.children) group.append(...cloneWithStyles(child));
  return group;
}

function round(value: number): number {
  return Math.round(value * 1_000) / 1_000;
}

/** The geometry attributes of the SVG shapes that charts and icons use. */
const GEOMETRY_ATTRIBUTES =
  "d x y x1 y1 x2 y2 cx cy r rx ry points width height transform pathLength".split(" ");

function cloneWithStyles(element: Element): Element[] {
  if (element.tagName === "title") return [element.cloneNode(true) as Element];
  const style = getComputedStyle(element);
  const copy = document.createElementNS(SVG, element.tagName);
  for (const name of GEOMETRY_ATTRIBUTES) {
    const value = element.getAttribute(name);
    if (value !== null) copy.setAttribute(name, value);
  }
  paint(copy, style);
  if (element.tagName === "text" || element.tagName === "tspan") {
    for (const [name, value] of Object.entries(fontOf(style))) copy.setAttribute(name, value);
  }
  for (const child of element.childNodes) {
    if (child instanceof Element) copy.append(...cloneWithStyles(child));
    else if (child instanceof Text) copy.append(child.data);
  }
  return [copy];
}

function paint(copy: Element, style: CSSStyleDeclaration): void {
  for (const name of ["fill", "stroke"] as const) {
    const { colour, opacity } = svgColour(style[name]);
    copy.setAttribute(name, opacity === 0 ? "none" : colour);
    if (opacity > 0 && opacity < 1) copy.setAttribute(`${name}-opacity`, String(opacity));
  }
  if (copy.getAttribute("stroke") === "none") return;
  copy.setAttribute("stroke-width", style.strokeWidth);
  copy.setAttribute("stroke-linecap", style.strokeLinecap);
  copy.setAttribute("stroke-linejoin", style.strokeLinejoin);
  if (style.strokeDasharray !== "none")
    copy.setAttribute("stroke-dasharray", style.strokeDasharray);
}
