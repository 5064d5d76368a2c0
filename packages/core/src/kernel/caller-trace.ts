/** W3C Trace Context, version 00: a trace id and a span id that are not all zero, and flags. */
const TRACEPARENT = /^00-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-[0-9a-f]{2}$/;

/**
 * The header in which the HTTP client sends its caller's trace. It is not `traceparent`, because an instrumented `fetch`
 * would add a second one, which makes both invalid.
 */
export const TRACE_HEADER = "ce-traceparent";

/**
 * The keys under which all 1.x copies of `@opentelemetry/api` share their state. They are read directly because the HTTP
 * client imports no package.
 */
const API = Symbol.for("opentelemetry.js.api.1");
const ACTIVE_SPAN = Symbol.for("OpenTelemetry Context Key SPAN");

interface SpanIds {
  readonly traceId: string;
  readonly spanId: string;
  readonly traceFlags: number;
}

interface WithApi {
  readonly [API]?: {
    readonly context?: {
      active(): { getValue(key: symbol): { spanContext(): SpanIds } | undefined };
    };
  };
}

/** The `traceparent` of the caller's active OpenTelemetry span, if it has one. */
export function findActiveTraceparent(): string | undefined {
  const span = (globalThis as WithApi)[API]?.context?.active().getValue(ACTIVE_SPAN);
  return span && traceparentOf(span.spanContext());
}

/** Undefined for the ids of a no-op span. */
export function traceparentOf({ traceId, spanId, traceFlags }: SpanIds): string | undefined {
  const flags = (traceFlags & 0xff).toString(16).padStart(2, "0");
  return validTraceparent(`00-${traceId}-${spanId}-${flags}`.toLowerCase());
}

/** The text if it is a valid `traceparent`, and otherwise undefined. */
export function validTraceparent(text: string): string | undefined {
  return TRACEPARENT.test(text) ? text : undefined;
}
