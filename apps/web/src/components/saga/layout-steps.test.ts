import { describe, expect, it } from "vitest";
import { overlap } from "@/lib/geometry.ts";
import { layoutSteps } from "./layout-steps.ts";

const stepsOf = (count: number, group?: string) =>
  Array.from({ length: count }, (_, at) => ({
    name: `${group ?? "step"}${"Long".repeat(at % 5)}${at}`,
    group,
  }));

describe.each([368, 740, 1_187])("the saga diagram at %i px", (width) => {
  it.each([1, 3, 10, 30])("places %i steps in reading order, joined by arrows", (count) => {
    const { steps, arrows } = layoutSteps(stepsOf(count), width);
    const read = steps.toSorted((a, b) => a.box.y - b.box.y || a.box.x - b.box.x);
    expect(read.map(({ name }) => name)).toEqual(stepsOf(count).map(({ name }) => name));
    expect(arrows.map(({ points }) => points.at(-1)?.x)).toEqual(
      steps.slice(1).map(({ box }) => box.x),
    );
  });

  it.each([
    [2, undefined],
    [3, undefined],
    [12, undefined],
    [3, 0],
    [12, 0],
  ])(
    "frames %i parallel steps, and clips and overlaps nothing (compact above %s)",
    (count, compactAbove) => {
      const { steps, groups, height } = layoutSteps(
        [...stepsOf(count, "check"), ...stepsOf(9)],
        width,
        compactAbove,
      );
      for (const { name, box } of steps) {
        expect(box.x >= 0 && box.x + box.width <= width && box.y + box.height <= height).toBe(true);
        expect(steps.filter((other) => overlap(other.box, box))).toHaveLength(1);
        expect(groups.some((group) => overlap(group.box, box))).toBe(name.startsWith("check"));
      }
    },
  );
});

it("draws nine short steps in one row on a laptop", () => {
  const names = "identify screen underwrite price bind invoice collect issue welcome".split(" ");
  const { steps } = layoutSteps(
    names.map((name) => ({ name })),
    1_187,
  );
  expect(new Set(steps.map(({ box }) => box.y)).size).toBe(1);
});
