import type { Logger } from "@sagascope/core";
import { isTracing } from "@sagascope/core/internal";
import { loggingFailures, logSdkWarnings } from "./export-problems.ts";

/**
 * Export spans to an OpenTelemetry collector. The SDK takes a tenth of a second to load, so it is loaded only when an endpoint
 * is set. The SDK reads the `OTEL_*` variables for the headers, resource and sampler.
 *
 * @param url - where spans are sent; undefined disables tracing
 * @returns a function that flushes pending spans and shuts down
 */
export async function startTracing(
  url: string | undefined,
  {
    protocol = "http/json",
    logger,
  }: { readonly protocol?: string; readonly logger: Pick<Logger, "warn"> },
): Promise<() => Promise<void>> {
  if (url === undefined) return async () => undefined;
  if (protocol !== "http/json" && protocol !== "http/protobuf") {
    logger.warn(
      "unsupported OTLP protocol; using http/protobuf, which needs the collector's HTTP port (4318)",
      { protocol },
    );
  }
  // A project that has registered its own SDK keeps its diagnostic logger.
  if (!isTracing()) logSdkWarnings(logger);
  const { BatchSpanProcessor, NodeTracerProvider } = await import("@opentelemetry/sdk-trace-node");
  const { defaultResource, detectResources, envDetector, resourceFromAttributes } = await import(
    "@opentelemetry/resources"
  );
  const { OTLPTraceExporter } =
    protocol === "http/json"
      ? await import("@opentelemetry/exporter-trace-otlp-http")
      : await import("@opentelemetry/exporter-trace-otlp-proto");
  const provider = new NodeTracerProvider({
    resource: defaultResource()
      .merge(resourceFromAttributes({ "service.name": "sagascope-worker" }))
      .merge(detectResources({ detectors: [envDetector] })),
    spanProcessors: [
      new BatchSpanProcessor(loggingFailures(new OTLPTraceExporter({ url }), logger)),
    ],
  });
  provider.register();
  return () => provider.shutdown();
}
