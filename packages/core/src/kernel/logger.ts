import type { Clock } from "./clock.ts";
import { systemClock } from "./clock.ts";
import { isError } from "./realm.ts";
import type { Redactor } from "./redaction/redactor.ts";
import { createRedactor } from "./redaction/redactor.ts";

/** Structured data for a log line. Any value is allowed; logging never throws. */
export type LogFields = Readonly<Record<string, unknown>>;

/** Writes one line. Keep `message` constant, so that lines can be aggregated, and put variable data in `fields`. */
export type LogLine = (message: string, fields?: LogFields) => void;

/** The severity of a log line, in ascending order. */
export type LogLevel = "debug" | "info" | "warn" | "error";

/** The logger that the engine writes to. Implementations must not throw. */
export interface Logger {
  readonly debug: LogLine;
  readonly info: LogLine;
  readonly warn: LogLine;
  readonly error: LogLine;
}

const LEVELS: readonly LogLevel[] = ["debug", "info", "warn", "error"];
const noop: LogLine = () => {};

/** A logger that drops every line. */
export const silentLogger: Logger = {
  debug: noop,
  info: noop,
  warn: noop,
  error: noop,
};

/** Options for `jsonLogger`. */
export interface JsonLoggerOptions {
  readonly clock?: Clock;
  /** The minimum level to write; `debug` by default. */
  readonly level?: LogLevel;
  readonly redactor?: Redactor;
}

/**
 * A logger that writes one JSON object per line, with `time`, `level`, `message` and the redacted fields.
 *
 * @param write receives each line without a trailing newline
 */
export function jsonLogger(write: (line: string) => void, options: JsonLoggerOptions = {}): Logger {
  const { clock = systemClock, level: least = "debug", redactor = createRedactor() } = options;

  const writerFor = (level: LogLevel): LogLine => {
    if (LEVELS.indexOf(level) < LEVELS.indexOf(least)) return noop;
    return (message, fields) => {
      const head = {
        time: clock.now().toISOString(),
        level,
        message: redactor.redactText(message),
      };
      write(JSON.stringify({ ...safeFields(redactor, fields), ...head }));
    };
  };
  return {
    debug: writerFor("debug"),
    info: writerFor("info"),
    warn: writerFor("warn"),
    error: writerFor("error"),
  };
}

function safeFields(redactor: Redactor, fields: LogFields | undefined): object {
  if (fields === undefined) return {};
  try {
    const { value } = redactor.redact(withStacks(fields));
    return typeof value === "object" && value !== null ? value : {};
  } catch {
    return { fields: "unloggable" };
  }
}

/** Add each error's stack as a separate field, because serialized errors omit the stack and logs need it. */
function withStacks(fields: LogFields): LogFields {
  const errors = Object.entries(fields).filter(([, value]) => isError(value));
  const stacks = errors.map(([key, error]) => [`${key}Stack`, (error as Error).stack]);
  return { ...fields, ...Object.fromEntries(stacks) };
}
