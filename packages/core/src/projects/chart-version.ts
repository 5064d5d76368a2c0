import { createHash } from "node:crypto";
import { parseChart } from "../charts/parse-chart.ts";
import { structureHashOf } from "../charts/structure-hash.ts";
import { canonicalJson } from "../kernel/canonical-json.ts";
import type { JsonValue } from "../kernel/json.ts";

/** The version of a chart that declares none. */
export const NO_VERSION = "0.0.0";

/** A chart as it is registered, before the store gives it an id. */
export interface ChartVersion {
  readonly machineId: string;
  readonly version: string;
  readonly structureHash: string;
  /**
   * The hash of the whole chart, including meta and descriptions, which affect documents but not the structure hash.
   */
  readonly contentHash: string;
  readonly chart: JsonValue;
}

/**
 * Parse a chart and identify its version. Charts with the same content hash are the same version.
 *
 * @throws {InvalidChartError} if the chart is malformed
 */
export function chartVersionOf(source: unknown): ChartVersion {
  const chart = parseChart(source);
  const json = chart as unknown as JsonValue;
  return {
    machineId: chart.id,
    version: chart.version ?? NO_VERSION,
    structureHash: structureHashOf(chart),
    contentHash: createHash("sha256").update(canonicalJson(json)).digest("hex"),
    chart: json,
  };
}
