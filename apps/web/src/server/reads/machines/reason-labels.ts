import type { Chart } from "@sagascope/core/charts";
import { CAUSE_TITLE, failurePattern } from "@sagascope/core/internal";
import { chartGraph } from "@sagascope/core/internal/charts";
import { SHOWN_STATUS_TEXTS } from "@sagascope/core/internal/status";
import { Prisma, type PrismaClient } from "@sagascope/database";
import { CANCEL_EVENT, eventWords } from "../../../lib/event-words.ts";
import { createChartCache } from "../charts/chart-cache.ts";
import { readRedaction } from "../redacted.ts";

/** Labels for the reasons that have no error text, other than a chart's own events. */
const LABELS = new Map([
  ...Object.entries(SHOWN_STATUS_TEXTS).map(([status, { label }]) => [status, label] as const),
  ["error", "Failed"],
  ["timeout", "Timed out"],
  ["rejected", "Rejected"],
  ["compensation", "Compensation failed"],
  ["unknown", "Unknown"],
  [CANCEL_EVENT, "Cancelled"],
]);

/** A label for each event that can end an instance of the chart. */
export function labelEvents(chart: Chart): ReadonlyMap<string, string> {
  const { states, transitions } = chartGraph(chart);
  return new Map([
    ...transitions.map(({ event }) => [event, `Received ${event}`] as const),
    ...states.flatMap(({ invokes, afters }) => [
      ...afters.map((event) => [event, `Timed out ${eventWords(event)}`] as const),
      ...invokes.flatMap(({ id, src }) => [
        [`error.platform.${id}`, `The call to '${src}' failed`] as const,
        [`done.invoke.${id}`, `Ended by the result of '${src}'`] as const,
      ]),
    ]),
  ]);
}

const getEventLabels = createChartCache(labelEvents, new Map());

/**
 * Find a label for each reason. The tallies store only an error's fingerprint, so its text is read from one instance that has
 * that error, masked and with ids removed.
 */
export async function readReasonLabels(
  prisma: PrismaClient,
  machineId: string,
  chartIds: readonly number[],
  keys: readonly string[],
): Promise<(key: string) => string> {
  const [samples, redaction, ofCharts] = await Promise.all([
    prisma.$queryRaw<{ key: string; reason: string; error: string }[]>`
      SELECT k.key, sample.* FROM unnest(${[...keys]}::text[]) AS k (key) CROSS JOIN LATERAL (
        (SELECT reason, error FROM sagascope.saga_failure WHERE fingerprint = k.key ORDER BY failed_at DESC LIMIT 1)
        UNION ALL (
          SELECT 'letter', ${Prisma.raw(CAUSE_TITLE)} FROM sagascope.dead_letter
          WHERE fingerprint = k.key AND resolved_at IS NULL ORDER BY last_seen_at DESC LIMIT 1)
        LIMIT 1) sample`,
    readRedaction(prisma),
    getEventLabels(prisma, chartIds),
  ]);
  const labels = new Map([...[...ofCharts.values()].flatMap((events) => [...events]), ...LABELS]);
  return (key) => {
    const sample = samples.find((one) => one.key === key);
    if (sample === undefined) return labels.get(key) ?? eventWords(key);
    if (sample.reason === "timeout") return "Timed out";
    const error = redaction.of(machineId).redactText(sample.error);
    const pattern = failurePattern({ reason: "error", error });
    if (sample.reason === "letter") return `Dead letter: ${pattern}`;
    return sample.reason === "compensation" ? `Compensation failed: ${pattern}` : pattern;
  };
}
