import { toSvgElements } from "./drawn-parts.ts";
import { embeddedFonts, firstFontFamily } from "./embed-fonts.ts";

const SVG = "http://www.w3.org/2000/svg";
/** The scale for high-density screens. Large charts are scaled less, because browsers limit the size of a canvas. */
const PNG_SCALE = 2;
const PNG_SIDE_MAX = 8_192;
/** Selectors of the drawing's layers in paint order, bottom first. */
const LAYERS = [".placed-container", ".react-flow__edges > svg", ".placed-leaf", ".token"];

export interface DrawnChart {
  readonly root: HTMLElement;
  readonly title: string;
}

/**
 * Exports the whole rendered chart as a self-contained SVG, with styles and fonts embedded. It contains only shapes and
 * text, which every viewer supports.
 *
 * @throws {Error} if no chart is rendered
 */
export async function drawingAsSvg({ root, title }: DrawnChart): Promise<string> {
  const viewport = root.querySelector<HTMLElement>(".react-flow__viewport");
  const size = root.querySelector<HTMLElement>(".chart-drawing")?.dataset;
  if (!viewport || !size) throw new Error("nothing is drawn yet");
  const { left, top } = viewport.getBoundingClientRect();
  const zoom = new DOMMatrixReadOnly(getComputedStyle(viewport).transform).a || 1;
  const [width, height] = [Number(size.width), Number(size.height)];
  const svg = document.createElementNS(SVG, "svg");
  svg.setAttribute("xmlns", SVG);
  svg.setAttribute("viewBox", `0 0 ${width} ${height}`);
  svg.setAttribute("width", String(width));
  svg.setAttribute("height", String(height));
  const name = document.createElementNS(SVG, "title");
  name.textContent = title;
  const parts = LAYERS.flatMap((layer) =>
    [...root.querySelectorAll(layer)].flatMap((element) =>
      toSvgElements(element, { left, top, zoom }),
    ),
  );
  const families = new Set(
    parts.flatMap((part) =>
      [part, ...part.querySelectorAll("text")].map((one) =>
        firstFontFamily(one.getAttribute("font-family") ?? ""),
      ),
    ),
  );
  const style = document.createElementNS(SVG, "style");
  style.textContent = await embeddedFonts(families);
  svg.append(name, style, hatchPattern(), background(width, height), ...parts);
  return new XMLSerializer().serializeToString(svg);
}

function cssVariable(name: string): string {
  return getComputedStyle(document.documentElement).getPropertyValue(name).trim();
}

function background(width: number, height: number): SVGElement {
  const rect = document.createElementNS(SVG, "rect");
  rect.setAttribute("width", String(width));
  rect.setAttribute("height", String(height));
  rect.setAttribute("fill", cssVariable("--surface"));
  return rect;
}

/** The hatching of unreachable states. Matches `drawing.css`. */
function hatchPattern(): SVGElement {
  const pattern = document.createElementNS(SVG, "pattern");
  const line = document.createElementNS(SVG, "path");
  for (const [key, value] of [
    ["id", "hatch"],
    ["width", "6"],
    ["height", "6"],
    ["patternUnits", "userSpaceOnUse"],
    ["patternTransform", "rotate(45)"],
  ] as const) {
    pattern.setAttribute(key, value);
  }
  line.setAttribute("d", "M0 0V6");
  line.setAttribute("stroke", cssVariable("--hatch"));
  line.setAttribute("stroke-width", "2.5");
  pattern.append(line);
  return pattern;
}

/** @throws {Error} if the browser cannot render the image */
export async function drawingAsPng(drawn: DrawnChart): Promise<Blob> {
  const svg = await drawingAsSvg(drawn);
  const image = new Image();
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`;
  await image.decode();
  const scale = Math.min(PNG_SCALE, PNG_SIDE_MAX / image.width, PNG_SIDE_MAX / image.height);
  const canvas = document.createElement("canvas");
  canvas.width = Math.round(image.width * scale);
  canvas.height = Math.round(image.height * scale);
  canvas.getContext("2d")?.drawImage(image, 0, 0, canvas.width, canvas.height);
  return new Promise((resolve, reject) => {
    canvas.toBlob((blob) => (blob ? resolve(blob) : reject(new Error("the picture is too large"))));
  });
}
