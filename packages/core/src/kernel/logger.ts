import type { Clock } from "./clock.ts";
import { systemClock } from "./clock.ts";
import { isJsonObject } from "./json.ts";
import { isError } from "./realm.ts";
import { displayRedactorOf } from "./redaction/personal-data.ts";
import type { RedactionSettings } from "./redaction/redaction-settings.ts";
import type { Redactor } from "./redaction/redactor.ts";

/** Structured data for a log line. Any value is allowed; logging never throws. */
export type LogFields = Readonly<Record<string, unknown>>;

/** Writes one line. Keep `message` constant, so that lines can be aggregated, and put variable data in `fields`. */
export type LogLine = (message: string, fields?: LogFields) => void;

/** The severity of a log line, in ascending order. */
export type LogLevel = "debug" | "info" | "warn" | "error";

/** The logger that the engine writes to. It receives redacted JSON, also for errors, and must not throw. */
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
  const { clock = systemClock, level: least = "debug", redactor = BUILT_IN } = options;
  return loggerOf((level) => {
    if (LEVELS.indexOf(level) < LEVELS.indexOf(least)) return noop;
    return (message, fields) => {
      const head = {
        time: clock.now().toISOString(),
        level,
        message: redactor.redactText(message),
      };
      write(JSON.stringify({ ...(fields && safeFields(redactor, fields)), ...head }));
    };
  });
}

/** A redactor for log lines, which leaves a line's `subject` and `actor` readable. */
export function createLogRedactor(settings?: RedactionSettings): Redactor {
  return displayRedactorOf(settings, undefined, ({ subject, actor }) => [subject, actor]);
}

const BUILT_IN = createLogRedactor();
const REDACTOR = Symbol("redactor");

/** The redactor of a logger that {@link redactingLogger} returned, or of a copy that spreads one. */
export function findLogRedactor(logger: Logger): Redactor | undefined {
  return (logger as { readonly [REDACTOR]?: Redactor })[REDACTOR];
}

/**
 * Wrap an application's logger, so that it receives only redacted JSON. Every entry point that takes a logger calls
 * this, and the outermost one decides the rules.
 */
export function redactingLogger(
  logger: Logger = silentLogger,
  redactor: Redactor = BUILT_IN,
): Logger {
  // A silent logger still carries a project's rules, for `redactForLog`.
  if (logger === silentLogger && redactor === BUILT_IN) return logger;
  if (findLogRedactor(logger) !== undefined) return logger;
  const lines = loggerOf((level) => {
    if (logger[level] === noop) return noop;
    return (message, fields) => {
      const text = redactor.redactText(message);
      if (fields === undefined) logger[level](text);
      else logger[level](text, safeFields(redactor, fields));
    };
  });
  return Object.assign(lines, { [REDACTOR]: redactor });
}

/** Mask a value that is logged elsewhere, with the rules of a logger that {@link redactingLogger} returned. */
export function redactForLog(logger: Logger, value: unknown): unknown {
  return safeFields(findLogRedactor(logger) ?? BUILT_IN, { value }).value ?? null;
}

function loggerOf(lineOf: (level: LogLevel) => LogLine): Logger {
  return {
    debug: lineOf("debug"),
    info: lineOf("info"),
    warn: lineOf("warn"),
    error: lineOf("error"),
  };
}

function safeFields(redactor: Redactor, fields: LogFields): LogFields {
  try {
    const { value } = redactor.redact(withStacks(redactor, fields));
    return isJsonObject(value) ? value : {};
  } catch {
    return { fields: "unloggable" };
  }
}

/**
 * Add each error's stack as a separate field, because serialized errors omit the stack and logs need it. It repeats the
 * message, so it is masked as a message.
 */
function withStacks(redactor: Redactor, fields: LogFields): LogFields {
  const stacks = Object.entries(fields).flatMap(([key, value]) =>
    isError(value) && typeof value.stack === "string"
      ? [[`${key}Stack`, redactor.redactText(value.stack)]]
      : [],
  );
  return { ...fields, ...Object.fromEntries(stacks) };
}
