/** The preset time ranges of a machine's report. */
export const REPORT_RANGES = {
  "3h": { label: "Last 3 hours", hours: 3 },
  "24h": { label: "Last 24 hours", hours: 24 },
  "7d": { label: "Last 7 days", hours: 7 * 24 },
  "30d": { label: "Last 30 days", hours: 30 * 24 },
} as const;

export type ReportRange = keyof typeof REPORT_RANGES;
