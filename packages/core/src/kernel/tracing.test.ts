import { ProxyTracerProvider, trace } from "@opentelemetry/api";
import { afterAll, expect, it } from "vitest";
import { isTracing, openSpan } from "./tracing.ts";

afterAll(() => trace.disable());

it("openSpan gives no traceparent when the registered provider creates only no-op spans", () => {
  const nothing = new ProxyTracerProvider();
  trace.setGlobalTracerProvider({
    getTracer: (name, version, options) => nothing.getTracer(name, version, options),
  });
  expect(isTracing()).toBe(true);
  const span = openSpan(() => ({
    name: "handle pay",
    kind: "consumer",
    traceparent: undefined,
    attributes: {},
  }));
  expect(span).toBeDefined();
  expect(span?.traceparent).toBeUndefined();
});
