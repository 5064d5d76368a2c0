import {
  defaultEventName,
  type Envelope,
  EnvelopeCorruptError,
  encodeEnvelope,
  readEnvelope,
} from "@sagascope/core";
import { checkPublishable, isReservedEventName, type TopicRouting } from "@sagascope/core/internal";
import { memberTexts } from "@sagascope/core/internal/json-text";

const LINE_BREAK = /\r\n?|\n/;

/** One envelope that is refused, and why. */
export interface RefusedEnvelope {
  /** Its place in the file, from 0. */
  readonly index: number;
  /** Its line in a JSON Lines file, or the line of a syntax error, from 1. */
  readonly line?: number;
  /** The attribute at fault; absent when the envelope as a whole is. */
  readonly field?: string;
  readonly problem: string;
}

export interface ReadEnvelopes {
  readonly envelopes: readonly Envelope[];
  readonly refused: readonly RefusedEnvelope[];
}

/**
 * Read the CloudEvents of a file: one as a JSON object, several as a JSON array, or one a line. Every one is checked, so
 * that all that is wrong is said at once.
 */
export function readEnvelopes(text: string, routing?: TopicRouting): ReadEnvelopes {
  const results = partsOf(text).map(({ text: part, line }, index) => ({
    line,
    ...readOne(part, index, routing),
  }));
  return {
    envelopes: results.flatMap(({ envelope }) => (envelope === undefined ? [] : [envelope])),
    refused: results.flatMap(({ refused, line }) =>
      refused === undefined ? [] : [{ ...refused, line }],
    ),
  };
}

/** A file that is not one JSON value is JSON Lines if its first or last line is one. */
function partsOf(text: string): readonly { readonly text: string; readonly line?: number }[] {
  const whole = parsed(text);
  if (whole !== undefined) {
    const members = Array.isArray(whole.value) ? [...memberTexts(text).values()] : [text];
    return members.map((member) => ({ text: member }));
  }
  const lines = text
    .split(LINE_BREAK)
    .flatMap((line, at) => (line.trim() === "" ? [] : [{ text: line, line: at + 1 }]));
  const isLines = [lines[0], lines.at(-1)].some((line) => line && parsed(line.text));
  return isLines || lines.length === 0 ? lines : [{ text, line: syntaxErrorLine(text) }];
}

/** The line at which a text stops being JSON, if the parser reports a position. */
function syntaxErrorLine(text: string): number | undefined {
  try {
    JSON.parse(text);
    return undefined;
  } catch (error) {
    const position = /at position (\d+)(?: \(line .*\))?$/.exec(String(error))?.[1];
    return position === undefined
      ? undefined
      : text.slice(0, Number(position)).split(LINE_BREAK).length;
  }
}

function parsed(text: string): { readonly value: unknown } | undefined {
  try {
    return { value: JSON.parse(text) as unknown };
  } catch {
    return undefined;
  }
}

function readOne(
  text: string,
  index: number,
  routing: TopicRouting | undefined,
): { readonly envelope?: Envelope; readonly refused?: RefusedEnvelope } {
  try {
    const envelope = readEnvelope(text);
    encodeEnvelope(envelope); // checks its size as stored
    checkPublishable(envelope, routing);
    const refused = refusalOf(envelope, index);
    return refused === undefined ? { envelope } : { refused };
  } catch (error) {
    if (!(error instanceof EnvelopeCorruptError)) throw error;
    return { refused: { index, field: error.attribute, problem: error.message } };
  }
}

/** What an envelope from outside needs besides its shape. */
function refusalOf({ type }: Envelope, index: number): RefusedEnvelope | undefined {
  if (isReservedEventName(type) || isReservedEventName(defaultEventName(type))) {
    return { index, field: "type", problem: `type '${type}' is reserved for the engine` };
  }
  return undefined;
}
