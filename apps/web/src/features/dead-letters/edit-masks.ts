import { findMasks, labelMasks, MASK } from "@sagascope/core/internal/masks";
import { type EditStep, escapePointer, parseData, patchOf } from "./edit-patch.ts";

/** Masked data for the editor, in which every mask has a label of its own. */
export interface Labelled {
  /** The data's JSON Pointer in its envelope or message. */
  readonly path: string;
  readonly data: unknown;
  /** Where each labelled value is in the original. Keys, and the values below them, have no path that can be named. */
  readonly origins: ReadonlyMap<string, string>;
}

/** The editor's content as a patch, or the reason why it is not one. */
export type ReadEdit =
  | {
      readonly kind: "patch";
      /** With labels, for display. */
      readonly changes: readonly EditStep[];
      readonly patch: readonly EditStep[];
    }
  | { readonly kind: "problem"; readonly summary: string; readonly problem: string };

/**
 * Number the masks of a dead letter's data. Each label also has a hash of the dead letter's id and its masked data, so
 * that a mask pasted from another editor is never taken for one of these.
 */
export function labelData(shown: unknown, path: string, letterId: string): Labelled {
  const tag = hashOf(JSON.stringify([letterId, shown]));
  const origins = new Map<string, string>();
  let count = 0;
  const data = mapMasks(shown, path, (text, at) => {
    count += 1;
    const label = labelMasks(text, count, tag);
    if (!at.includes(MASK)) origins.set(label, at);
    return label;
  });
  return { path, data, origins };
}

/** Compare the editor's text with the data that it began with. */
export function readEdit({ path, data, origins }: Labelled, text: string): ReadEdit {
  const edited = parseData(text);
  if (edited.kind === "problem") return { ...edited, summary: "This is not valid JSON." };
  const changes = patchOf(data, edited.value, path);
  const [problem] = changes.flatMap((step) => problemsOf(step, origins));
  return problem === undefined
    ? { kind: "patch", changes, patch: changes.map((step) => withOrigins(step, origins)) }
    : { kind: "problem", summary: "A mask cannot be sent as data.", problem };
}

function problemsOf({ path, value }: EditStep, origins: Labelled["origins"]): readonly string[] {
  const hasMaskedName = (at: string) => findMasks(at.split("/")).some((one) => one.isCertain);
  const inName = (at: string) =>
    `A field name in ${at} is masked, so the field cannot be changed or moved. Undo that, or replace the whole object.`;
  if (hasMaskedName(path)) return [inName(path)];
  return findMasks(value, path).flatMap((mask) => {
    if (hasMaskedName(mask.path)) return [inName(mask.path)];
    if (!mask.isCertain || origins.has(mask.text)) return [];
    return [
      `${JSON.stringify(mask.text)} is not one of this dead letter's masked values. Keep a masked value exactly as it was, with its label, or enter the whole real value.`,
    ];
  });
}

function withOrigins(step: EditStep, origins: Labelled["origins"]): EditStep {
  const masks: { at: string; from: string }[] = [];
  const value = mapMasks(step.value, "", (text, at) => {
    const from = origins.get(text);
    if (from === undefined) return text;
    masks.push({ at, from });
    return MASK;
  });
  return masks.length === 0 ? step : { ...step, value, masks };
}

/** Replace each string and key that contains a mask. */
function mapMasks(part: unknown, path: string, map: (text: string, at: string) => string): unknown {
  if (typeof part === "string") return part.includes(MASK) ? map(part, path) : part;
  if (typeof part !== "object" || part === null) return part;
  if (Array.isArray(part)) return part.map((item, at) => mapMasks(item, `${path}/${at}`, map));
  return Object.fromEntries(
    Object.entries(part).map(([key, member]) => {
      const at = `${path}/${escapePointer(key)}`;
      return [mapMasks(key, at, map), mapMasks(member, at, map)];
    }),
  );
}

/** 32-bit FNV-1a. */
function hashOf(text: string): string {
  let hash = 0x811c_9dc5;
  for (let at = 0; at < text.length; at += 1)
    hash = Math.imul(hash ^ text.charCodeAt(at), 0x0100_0193);
  return (hash >>> 0).toString(36).slice(-5);
}
