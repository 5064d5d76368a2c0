import {
  checkPublishable,
  defaultEventName,
  type Envelope,
  EnvelopeCorruptError,
  encodeEnvelope,
  isReservedEventName,
  readEnvelope,
  type TopicRouting,
} from "@sagascope/core";
import { memberTexts } from "@sagascope/core/json-text";

/** One envelope that is refused, and why. */
export interface RefusedEnvelope {
  /** Its place in the file, from 0. */
  readonly index: number;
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
  const results = partsOf(text).map((part, index) => readOne(part, index, routing));
  return {
    envelopes: results.flatMap(({ envelope }) => (envelope === undefined ? [] : [envelope])),
    refused: results.flatMap(({ refused }) => (refused === undefined ? [] : [refused])),
  };
}

/** A file whose first line is a whole JSON value is read line by line, unless the whole of it is one. */
function partsOf(text: string): readonly string[] {
  const whole = parsed(text);
  if (whole !== undefined) {
    return Array.isArray(whole.value) ? [...memberTexts(text).values()] : [text];
  }
  const lines = text.split("\n").filter((line) => line.trim() !== "");
  const isLines = lines.length > 1 && parsed(lines[0] ?? "") !== undefined;
  return isLines ? lines : [text];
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
