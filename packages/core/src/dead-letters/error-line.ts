/** The first line of a Python traceback. The error itself is on the last unindented line: `KeyError: 'tx'`. */
const PYTHON_TRACEBACK = "Traceback (most recent call last)";
/** Matches each cause in a Java or Node error chain; the last match is the innermost error. */
const CAUSED_BY = /^\s*(?:\[cause\]|Caused by):\s*(.+)$/gm;
/** Matches each inner exception in a .NET error chain; the last match is the innermost error. */
const INNER_EXCEPTION = /--->\s*([^\n]+)/g;
/** Matches a Rust panic, which has the location on one line and the message on the next. */
const RUST_PANIC = /^thread '[^'\n]*' (?:\(\d+\) )?panicked at [^\n]*:\d+:\d+:\n([^\n]+)/;
/** These patterns strip source locations: Ruby puts the location before the message, and PHP after it. */
const RUBY_LOCATION = /^\s*\S+\.rb:\d+:in\s+[`'][^'\n]*':\s*/;
const PHP_LOCATION = /\s+in\s+\S+\.php(?::\d+|\son line \d+).*$/;
/** Matches the message of Spring Kafka's own exception, which precedes that of the listener's. */
const SPRING_WRAPPER = /^Listener (?:method '[^']*' threw exception|failed); (?=\S)/;
/** Matches XState's report of a guard that threw, which has the guard's own message on the next line. */
const GUARD_WRAPPER = /^(Unable to evaluate guard [^\n]*:)\n/;

/**
 * The line of an error text that describes the failure. If the text is a stack trace, in any language, this is the
 * innermost error of its chain, without frames.
 */
export function errorLineOf(text: string): string {
  const line = innermost(text) ?? text.split("\n").find((each) => each.trim() !== "") ?? "";
  return line.replace(RUBY_LOCATION, "").replace(PHP_LOCATION, "").trim();
}

/**
 * {@link errorLineOf} for display: without Spring Kafka's wrapper, and with a guard's own message. Fingerprints use
 * {@link errorLineOf}, so that existing groups do not split.
 */
export function shownErrorLine(text: string): string {
  return errorLineOf(text.replace(GUARD_WRAPPER, "$1 ")).replace(SPRING_WRAPPER, "");
}

function innermost(text: string): string | undefined {
  const panic = RUST_PANIC.exec(text)?.[1];
  if (panic !== undefined) return panic;
  if (text.includes(PYTHON_TRACEBACK)) return pythonError(text);
  return lastMatch(text, CAUSED_BY) ?? lastMatch(text, INNER_EXCEPTION);
}

function pythonError(text: string): string | undefined {
  const after = text.slice(text.lastIndexOf(PYTHON_TRACEBACK)).split("\n").slice(1);
  return after.find((line) => /^[A-Za-z_]/.test(line));
}

function lastMatch(text: string, pattern: RegExp): string | undefined {
  return [...text.matchAll(pattern)].at(-1)?.[1];
}
