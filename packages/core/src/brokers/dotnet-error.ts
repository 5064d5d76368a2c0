import type { Failure } from "./dead-letter-queue.ts";

/** An exception's first line: its class, perhaps an error code in parentheses, and its message. */
const EXCEPTION = /^([\w.+]+)(?:`\S*)?(?: \([^)]*\))?: (.*)/;

/** Parse the result of .NET's `Exception.ToString()`, which introduces each inner exception with `--->`. */
export function dotNetError(text: string): Failure["error"] {
  const [outer = "", ...inner] = text.split(/\s---> (?:\(Inner Exception #\d+\) )?/);
  const innermost = inner.at(-1);
  return {
    ...exceptionOf(outer),
    stack: text,
    ...(innermost !== undefined && { cause: exceptionOf(innermost) }),
  };
}

function exceptionOf(text: string): { readonly name: string; readonly message: string } {
  const [line = ""] = text.trim().split(/\r?\n/, 1);
  const [, name = "Error", message = line || "no message recorded"] = EXCEPTION.exec(line) ?? [];
  return { name, message };
}
