import { shownErrorLine } from "./error-line.ts";

interface Described {
  readonly name?: unknown;
  readonly message?: unknown;
}

const LINE_CHARACTERS_MAX = 300;

/** An error and its `cause` chain on one line: `fetch failed: getaddrinfo ENOTFOUND bank`. A cause that is already quoted is left out. */
export function errorChainText(
  error: Described & { readonly causes?: readonly Described[] | undefined },
  mask: (text: string) => string,
): string {
  const causes = Array.isArray(error.causes) ? error.causes : [];
  return [error, ...causes]
    .map((one) => lineOf(mask(String(one?.message || one?.name || "Error"))))
    .reduce((text, line) => (text.includes(line) ? text : `${text}: ${line}`));
}

function lineOf(message: string): string {
  const line = shownErrorLine(message).replace(/[\s\p{Cc}]+/gu, " ");
  const cut = line.length > LINE_CHARACTERS_MAX ? `${line.slice(0, LINE_CHARACTERS_MAX)}…` : line;
  return cut.replace(/\p{Cs}/gu, "\uFFFD");
}
