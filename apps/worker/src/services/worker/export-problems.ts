import { DiagLogLevel, diag } from "@opentelemetry/api";
import type { SpanExporter } from "@opentelemetry/sdk-trace-node";
import type { Logger } from "@sagascope/core";

const REPEAT_AFTER_MS = 60_000;
/** The value of the SDK's `ExportResultCode.SUCCESS`. */
const EXPORTED = 0;

/** Log failed exports, at most once per minute. The SDK itself drops their spans silently. */
export function loggingFailures(
  exporter: SpanExporter,
  logger: Pick<Logger, "warn">,
): SpanExporter {
  const warn = throttled(logger);
  return {
    export: (spans, done) =>
      exporter.export(spans, ({ code, error }) => {
        if (code !== EXPORTED) {
          warn(
            "spans could not be exported; check the collector and the OTEL_EXPORTER_OTLP_* variables",
            {
              spans: spans.length,
              reason: error?.message,
              code: error !== undefined && "code" in error ? error.code : undefined,
            },
          );
        }
        // Otherwise the SDK would report the failure a second time.
        done({ code: EXPORTED });
      }),
    shutdown: () => exporter.shutdown(),
  };
}

/** Log the SDK's own warnings, such as for an invalid variable, a full queue or spans that the collector rejected. */
export function logSdkWarnings(logger: Pick<Logger, "warn">): void {
  const warn = throttled(logger);
  const report = (...parts: readonly unknown[]): void => {
    const problem = parts.filter((part) => typeof part === "string").join(" ");
    warn("OpenTelemetry reports a problem", { problem }, String(parts[0]).replaceAll(/\d/g, ""));
  };
  const ignore = (): void => {};
  diag.setLogger(
    { error: report, warn: report, info: ignore, debug: ignore, verbose: ignore },
    { logLevel: DiagLogLevel.WARN, suppressOverrideMessage: true },
  );
}

/** A `warn` that logs each kind of problem at most once per minute. */
function throttled(logger: Pick<Logger, "warn">) {
  const recent = new Set<string>();
  return (message: string, fields: Parameters<Logger["warn"]>[1], kind = message): void => {
    if (recent.has(kind)) return;
    recent.add(kind);
    setTimeout(() => recent.delete(kind), REPEAT_AFTER_MS).unref();
    logger.warn(message, fields);
  };
}
