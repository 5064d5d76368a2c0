import { stripVTControlCharacters } from "node:util";

const LINE_LENGTH_MAX = 1_000;
const MESSAGE_LENGTH_MAX = 3_000;
const STACK_FRAME = /^\s+at .*(:\d+:\d+\)?|<anonymous>\)?|\((native|index \d+)\))$/;

/** An error message as one line of bounded length, without colours or stack frames. */
export function toOneLine(message) {
  const lines = stripVTControlCharacters(message || "no message")
    .split(/\r?\n/)
    .filter((line) => line.trim() !== "" && !STACK_FRAME.test(line))
    .map((line) => truncate(line.trim(), LINE_LENGTH_MAX));
  return truncate(lines.join("; "), MESSAGE_LENGTH_MAX);
}

const truncate = (text, max) => (text.length > max ? `${text.slice(0, max)}…` : text);
