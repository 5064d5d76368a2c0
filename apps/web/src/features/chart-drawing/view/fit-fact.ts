import { formatMoment } from "../../../lib/format-time.ts";
import { textWidth } from "../../../lib/text-width.ts";
import type { Fact } from "../marks/chart-marks.ts";
import { formatFact } from "./describe-state.ts";

/** The sum of a node's left and right padding. */
const PADDING = 17;
/** The font size used to measure status lines. They are drawn at 11 px, but font hinting can round each glyph up. */
const FACT_PX = 11.7;
/** The most characters of a message that are considered; more than fit in the widest node. */
const LENGTH_MAX = 80;
/** Matches an HTTP error status, but not digits within an id, address or duration. */
const STATUS_CODE = /(?<![\w.:/-])[45]\d\d(?![\w-]|\.\d| m?s\b)/;

/**
 * Shortens a status line to fit a node. A timestamp loses its prefix (such as `since`). An error keeps its status code
 * or, if it has none, its last words.
 */
export function fitFact(
  fact: Fact,
  nodeWidth: number,
  zone: string,
  now: Date = new Date(),
): string {
  const fits = (text: string): boolean => textWidth(text, "label", FACT_PX) <= nodeWidth - PADDING;
  const whole = formatFact(fact, zone, now);
  if (fits(whole)) return whole;
  if (fact.kind !== "text") return formatMoment(fact.at, now, zone);
  return fact.tone === "red" ? (shorterErrors(whole).find(fits) ?? whole) : whole;
}

/** Progressively shorter forms of an error message. */
function shorterErrors(message: string): string[] {
  const code = STATUS_CODE.exec(message);
  if (code) {
    const start = [...message.slice(0, Math.min(code.index, LENGTH_MAX))];
    const cuts = start.map((_, at) =>
      start
        .slice(0, start.length - at)
        .join("")
        .trimEnd(),
    );
    const onward = [...message.slice(code.index, code.index + LENGTH_MAX)];
    return code.index > 0
      ? cuts.map((cut) => `${cut}… ${code[0]}`)
      : onward.map(
          (_, at) =>
            `${onward
              .slice(0, onward.length - at)
              .join("")
              .trimEnd()}…`,
        );
  }
  const end = [...message.trimEnd()].slice(-LENGTH_MAX);
  return end.map((_, at) => `…${end.slice(at).join("").trimStart()}`);
}
