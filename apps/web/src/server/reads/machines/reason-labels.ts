import { CAUSE_TITLE, failurePattern } from "@sagascope/core/internal";
import { Prisma, type PrismaClient } from "@sagascope/database";
import { readRedaction } from "../redacted.ts";

/** Labels for the reasons that have no error text. Any other such reason is a chart's event name, which is shown unchanged. */
const LABELS = new Map([
  ["error", "Failed"],
  ["timeout", "Timed out"],
  ["rejected", "Rejected"],
  ["compensation", "Compensation failed"],
  ["cancelled", "Cancelled"],
  ["terminated", "Terminated"],
  ["paused", "Paused"],
  ["stuck", "Stuck"],
  ["overdue", "Overdue"],
  ["held", "Held"],
  ["unknown", "Unknown"],
]);

/**
 * Find a label for each reason. The tallies store only an error's fingerprint, so its text is read from one instance that has
 * that error, masked and with ids removed.
 */
export async function readReasonLabels(
  prisma: PrismaClient,
  machineId: string,
  keys: readonly string[],
): Promise<(key: string) => string> {
  const [samples, redaction] = await Promise.all([
    prisma.$queryRaw<{ key: string; reason: string; error: string }[]>`
      SELECT k.key, sample.* FROM unnest(${[...keys]}::text[]) AS k (key) CROSS JOIN LATERAL (
        (SELECT reason, error FROM sagascope.saga_failure WHERE fingerprint = k.key ORDER BY failed_at DESC LIMIT 1)
        UNION ALL (
          SELECT 'letter', ${Prisma.raw(CAUSE_TITLE)} FROM sagascope.dead_letter
          WHERE fingerprint = k.key AND resolved_at IS NULL ORDER BY last_seen_at DESC LIMIT 1)
        LIMIT 1) sample`,
    readRedaction(prisma),
  ]);
  return (key) => {
    const sample = samples.find((one) => one.key === key);
    if (sample === undefined) return LABELS.get(key) ?? key;
    if (sample.reason === "timeout") return "Timed out";
    const error = redaction.of(machineId).redactText(sample.error);
    const pattern = failurePattern({ reason: "error", error });
    if (sample.reason === "letter") return `Dead letter: ${pattern}`;
    return sample.reason === "compensation" ? `Compensation failed: ${pattern}` : pattern;
  };
}
