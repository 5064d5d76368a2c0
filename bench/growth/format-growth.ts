import type { Case } from "./cases.ts";
import type { Readings } from "./measure-case.ts";

/** The readings of one measurement at the usual size and at ten times that size. */
export interface Growth extends Pick<Case, "unit" | "workRatio"> {
  readonly case: string;
  readonly run: string;
  readonly sizes: readonly [usual: number, tenfold: number];
  readonly usual: Readings;
  readonly tenfold: Readings;
}

const LINES: readonly (readonly [
  label: string,
  key: keyof Readings,
  per: number,
  digits: number,
])[] = [
  ["time, s", "seconds", 1, 2],
  ["worker CPU, s", "workerCpuSeconds", 1, 2],
  ["worker peak RSS, MB", "peakRssBytes", 1e6, 0],
  ["stored, MB", "storedBytes", 1e6, 2],
  ["rows read", "rowsRead", 1, 0],
];

/** Each reading at ten times the size, divided by the same reading at the usual size. */
export function ratiosOf({ usual, tenfold }: Growth): Readonly<Record<string, number>> {
  return Object.fromEntries(LINES.map(([, key]) => [key, tenfold[key] / usual[key]]));
}

/** A table of both sizes and their ratios. */
export function formatGrowth(growth: Growth): string {
  const { usual, tenfold, sizes, unit, workRatio } = growth;
  const line = (label: string, cells: readonly string[]) =>
    `  ${label.padEnd(22)}${cells.map((cell) => cell.padStart(12)).join("")}`;
  return [
    `${growth.case}: ${growth.run} (work ×${workRatio})`,
    line(unit, [...sizes.map(String), "ratio"]),
    ...LINES.map(([label, key, per, digits]) =>
      line(label, [
        (usual[key] / per).toFixed(digits),
        (tenfold[key] / per).toFixed(digits),
        `×${(tenfold[key] / usual[key]).toFixed(1)}`,
      ]),
    ),
  ].join("\n");
}
