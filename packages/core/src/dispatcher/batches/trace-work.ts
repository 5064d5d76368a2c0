import { type OpenSpan, openSpan, type SpanDescription } from "../../kernel/tracing.ts";
import type { Work } from "../../planner/work/work.ts";
import type { DeliveryRecord, TimerRecord } from "../../ports/records.ts";
import type { BatchResult } from "./batch-result.ts";

/** The envelope fields needed for a span. Tolerates text that is not JSON. */
function traceOf(envelope: string): { readonly type: string; readonly traceparent?: string } {
  try {
    const { type, traceparent } = JSON.parse(envelope) as Readonly<Record<string, unknown>>;
    return {
      type: typeof type === "string" ? type : "unknown",
      ...(typeof traceparent === "string" ? { traceparent } : {}),
    };
  } catch {
    return { type: "unknown" };
  }
}

/**
 * Describe the span for delivering an envelope to a machine or relay. Parses the envelope, so call it only when
 * tracing is on.
 */
export function spanOfDelivery(
  what: "handle" | "relay",
  sink: string,
  delivery: Pick<DeliveryRecord, "topic" | "envelope" | "subject" | "attempts">,
): SpanDescription {
  const { type, traceparent } = traceOf(delivery.envelope);
  return {
    name: `${what} ${type}`,
    kind: what === "handle" ? "consumer" : "producer",
    traceparent,
    attributes: {
      "messaging.system": "sagascope",
      "messaging.destination.name": delivery.topic,
      "sagascope.sink": sink,
      "sagascope.subject": delivery.subject,
      "sagascope.attempt": delivery.attempts + 1,
    },
  };
}

function spanOfTimer({ machineId, subject, label, traceparent }: TimerRecord): SpanDescription {
  const attributes = { "sagascope.machine": machineId, "sagascope.subject": subject };
  return { name: `fire ${label}`, kind: "consumer", traceparent, attributes };
}

/**
 * Open the span for handling an envelope or firing a timer. It must be open before planning, because resulting work
 * refers to it.
 */
export function openHandling(work: Work): OpenSpan | undefined {
  if (work.kind === "timer") return openSpan(() => spanOfTimer(work.timer));
  if (work.kind !== "delivery") return undefined;
  return openSpan(() => spanOfDelivery("handle", work.delivery.sink, work.delivery));
}

/** End the spans of committed work. Uncommitted work gets a new span when it is retried. */
export function traceResults(results: readonly BatchResult[]): void {
  for (const result of results) {
    if (result.kind !== "committed") continue;
    const { outcome, error } = result.plan;
    const failure = error && Object.assign(new Error(), error);
    result.span?.end({ "sagascope.outcome": outcome }, failure);
  }
}
