/**
 * Like `JSON.stringify`, but writes numbers beyond ±(2^53 − 1) in exponent notation, so that `parseExact` reads them
 * back as numbers.
 */
export function stringifyDoubles(value: unknown): string {
  return rewrite(JSON.stringify(value), (number) =>
    Math.abs(Number(number)) > Number.MAX_SAFE_INTEGER ? Number(number).toExponential() : undefined,
  );
}

/** Replace each number in a valid JSON text for which `replace` returns a string. */
export function rewrite(text: string, replace: (number: string) => string | undefined): string {
  let rewritten = "";
  let from = 0;
  scan(text, /"|-?\d[\d.eE+-]*/g, (number, at) => {
    const replacement = replace(number);
    if (replacement === undefined) return;
    rewritten += text.slice(from, at) + replacement;
    from = at + number.length;
  });
  return rewritten + text.slice(from);
}

/**
 * Call `visit` for each match of `tokens` outside JSON strings. `tokens` must also match a double quote, so that
 * strings can be skipped.
 */
export function scan(
  text: string,
  tokens: RegExp,
  visit: (token: string, at: number) => void,
): void {
  for (let match = tokens.exec(text); match !== null; match = tokens.exec(text)) {
    if (match[0] === '"') tokens.lastIndex = endOfString(text, match.index);
    else visit(match[0], match.index);
  }
}

function endOfString(text: string, start: number): number {
  let at = start + 1;
  while (at < text.length && text[at] !== '"') at += text[at] === "\\" ? 2 : 1;
  return at + 1;
}
