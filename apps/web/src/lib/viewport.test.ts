import { describe, expect, it } from "vitest";
import { bestFitting, minimapCorner, minimapSize, overflows } from "./viewport.ts";

const WIDE = { width: 1_450, height: 240 };
const TALL = { width: 480, height: 730 };

describe("bestFitting", () => {
  it("picks the layout of which more is visible in the canvas, or the first layout if both fit", () => {
    expect(bestFitting([WIDE, TALL], { clientWidth: 800, clientHeight: 560 })).toBe(TALL);
    expect(bestFitting([WIDE, TALL], { clientWidth: 800, clientHeight: 240 })).toBe(WIDE);
    expect(bestFitting([WIDE, TALL], { clientWidth: 2_000, clientHeight: 900 })).toBe(WIDE);
  });
});

describe("the minimap", () => {
  const place = { clientWidth: 800, clientHeight: 400 };

  it("is needed only while part of the drawing is out of view", () => {
    expect(overflows(TALL, place, 1)).toBe(true);
    expect(overflows(TALL, place, 400 / 730)).toBe(false);
  });

  it("moves to another corner to avoid covering the initially focused state", () => {
    const last = { x: 1_300, y: 660, width: 120, height: 44 };
    const layout = { width: 1_450, height: 730 };
    expect(minimapCorner(layout, place, [last], last)).toBe("top-right");
    expect(minimapCorner(layout, place, [last], undefined)).toBe("bottom-right");
  });

  it("covers several boxes rather than one label", () => {
    const [layout, place] = [
      { width: 2000, height: 1000 },
      { clientWidth: 800, clientHeight: 400 },
    ];
    const at = (x: number, y: number) => ({ x, y, width: 60, height: 30 });
    const [focus, label] = [at(1600, 800), at(1900, 940)];
    const boxes = [label, at(1900, 650), at(1920, 670), at(1260, 650), at(1280, 670)];
    expect(minimapCorner(layout, place, boxes, focus, [], 1)).toBe("bottom-right");
    expect(minimapCorner(layout, place, boxes, focus, [label], 1)).toBe("top-right");
  });

  it("covers at most a quarter of the canvas's height", () => {
    expect(minimapSize(TALL, place).height).toBeCloseTo(100);
  });
});
