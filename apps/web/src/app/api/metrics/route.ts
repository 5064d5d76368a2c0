import { database } from "@/server/database/database.ts";
import { serveMetrics } from "@/server/metrics/serve-metrics.ts";

export const dynamic = "force-dynamic";

/** The engine's counters and gauges in Prometheus format. */
export function GET(request: Request): Promise<Response> {
  return serveMetrics(database().pool, request.headers);
}
