import {
  type Attributes,
  type Context,
  context,
  ProxyTracerProvider,
  ROOT_CONTEXT,
  type Span,
  SpanKind,
  SpanStatusCode,
  trace,
} from "@opentelemetry/api";
import { traceparentOf } from "./caller-trace.ts";
import { isError } from "./realm.ts";

/** W3C Trace Context, version 00: trace id, parent span id, flags. */
const TRACEPARENT = /^00-([0-9a-f]{32})-([0-9a-f]{16})-([0-9a-f]{2})$/;

export interface SpanDescription {
  /** The span's name. Keep its cardinality low: use the kind of work and its type, never an id. */
  readonly name: string;
  readonly kind: "consumer" | "producer" | "client";
  /** The parent trace context. Without one, the span starts a new trace: a span that happens to be active did not cause its work. */
  readonly traceparent: string | undefined;
  readonly attributes: Attributes;
}

const KINDS = {
  consumer: SpanKind.CONSUMER,
  producer: SpanKind.PRODUCER,
  client: SpanKind.CLIENT,
} as const;

/** Whether a tracer provider is registered. If not, callers can skip the work of building spans. */
export function isTracing(): boolean {
  const provider = trace.getTracerProvider();
  return (
    !(provider instanceof ProxyTracerProvider) ||
    provider.getDelegateTracer("sagascope") !== undefined
  );
}

/**
 * Run a function inside an active span, so that calls by instrumented clients join the trace. An error is recorded by
 * name only, since messages may contain secrets, and is rethrown. With tracing disabled no span is created: even a
 * no-op span would add about 10% to the cost of forwarding an envelope.
 *
 * @param factsOf - called only if tracing is enabled
 */
export function inSpan<Result>(
  factsOf: () => SpanDescription,
  run: () => Promise<Result>,
  failureOf: (result: Result) => unknown = () => undefined,
): Promise<Result> {
  return isTracing() ? runInSpan(startSpan(factsOf()), run, failureOf) : run();
}

async function runInSpan<Result>(
  span: Span,
  run: () => Promise<Result>,
  failureOf: (result: Result) => unknown,
): Promise<Result> {
  try {
    const result = await context.with(trace.setSpan(ROOT_CONTEXT, span), run);
    recordFailure(span, failureOf(result));
    return result;
  } catch (error) {
    recordFailure(span, error);
    throw error;
  } finally {
    span.end();
  }
}

/** A started span, which later work uses as its parent. */
export interface OpenSpan {
  /** This span's trace context, for propagation. Undefined if the registered provider creates only no-op spans. */
  readonly traceparent: string | undefined;
  /** End the span and record its outcome. A span that is never ended is never exported. */
  end(attributes: Attributes, failure?: unknown): void;
}

/**
 * Start a span that the caller ends later.
 *
 * @param factsOf - called only if tracing is enabled
 * @returns undefined if tracing is disabled
 */
export function openSpan(factsOf: () => SpanDescription): OpenSpan | undefined {
  if (!isTracing()) return undefined;
  const span = startSpan(factsOf());
  return {
    traceparent: traceparentOf(span.spanContext()),
    end(attributes, failure) {
      span.setAttributes(attributes);
      recordFailure(span, failure);
      span.end();
    },
  };
}

/** Start background work without the caller's active span, which all of its timers and callbacks would otherwise inherit. */
export function outsideTrace<Result>(run: () => Result): Result {
  return context.with(ROOT_CONTEXT, run);
}

function startSpan({ name, kind, traceparent, attributes }: SpanDescription): Span {
  return trace
    .getTracer("sagascope")
    .startSpan(name, { kind: KINDS[kind], attributes }, contextOf(traceparent));
}

function recordFailure(span: Span, failure: unknown): void {
  if (failure === undefined) return;
  const name = isError(failure) ? failure.name : "error";
  span.setAttribute("error.type", name);
  span.setStatus({ code: SpanStatusCode.ERROR });
}

function contextOf(traceparent: string | undefined): Context {
  const [, traceId, spanId, flags] = TRACEPARENT.exec(traceparent ?? "") ?? [];
  if (traceId === undefined || spanId === undefined || flags === undefined) return ROOT_CONTEXT;
  return trace.setSpanContext(ROOT_CONTEXT, {
    traceId,
    spanId,
    traceFlags: Number.parseInt(flags, 16),
    isRemote: true,
  });
}
