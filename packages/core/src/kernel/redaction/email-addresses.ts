import { MASK } from "./mask.ts";

const AT = /@|%40/g;
const LOCAL_LENGTH_MAX = 64;
const LOCAL_CHARACTER = /[\p{L}\p{N}\p{M}._%+'-]/u;
const DOMAIN = /(?:[\p{L}\p{N}\p{M}-]{1,63}\.){1,8}\p{L}[\p{L}\p{N}\p{M}-]{1,62}/uy;
/** What remains of a domain where a title or a message was truncated. */
const CUT_DOMAIN = /[\p{L}\p{N}.-]{0,64}(?=…|$)/uy;
const TRUNCATED_LENGTH_MIN = 100;
const FILE_NAME = /\.(?:png|jpe?g|gif|svg|webp|[cm]?js|ts)$/;

/**
 * Mask the e-mail addresses in a text, in any script and also URL-encoded. The search starts at each `@` and is bounded
 * in both directions, so it takes linear time.
 *
 * @param isKept - whether an address stays readable
 */
export function maskEmailAddresses(text: string, isKept?: (address: string) => boolean): string {
  if (!text.includes("@") && !text.includes("%40")) return text;
  let out = "";
  let copied = 0;
  for (const { index: at, 0: sign } of text.matchAll(AT)) {
    const end = at < copied ? undefined : domainEnd(text, at + sign.length);
    if (end === undefined) continue;
    const start = localStart(text, at, copied);
    const isUserOfUrl = text.startsWith("://", start - 3);
    if (start === at || isUserOfUrl || isKept?.(text.slice(start, end))) continue;
    out += text.slice(copied, start) + MASK;
    copied = end;
  }
  return out + text.slice(copied);
}

function localStart(text: string, at: number, earliest: number): number {
  const limit = Math.max(earliest, at - LOCAL_LENGTH_MAX);
  let start = at;
  while (start > limit && LOCAL_CHARACTER.test(text.charAt(start - 1))) start -= 1;
  while (start < at && "'.".includes(text.charAt(start))) start += 1;
  return start;
}

function domainEnd(text: string, from: number): number | undefined {
  DOMAIN.lastIndex = from;
  const [domain] = DOMAIN.exec(text) ?? [];
  if (domain !== undefined) return FILE_NAME.test(domain) ? undefined : from + domain.length;
  CUT_DOMAIN.lastIndex = from;
  return text.length >= TRUNCATED_LENGTH_MIN && CUT_DOMAIN.test(text)
    ? CUT_DOMAIN.lastIndex
    : undefined;
}
