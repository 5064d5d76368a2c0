import { isJsonObject } from "../kernel/json.ts";
import { redactorOf } from "../kernel/redaction/redaction-settings.ts";
import type { Redactor } from "../kernel/redaction/redactor.ts";
import { InvalidProjectError } from "./errors.ts";
import { machineRedactionOf } from "./machine-settings.ts";
import type { ProjectDefinition } from "./project.ts";
import { namesOfMachines } from "./redaction-rules.ts";

const FIELDS_MAX = 16;
const PATH = /^(?=.{1,200}$)[^.\p{Cc}]+(?:\.[^.\p{Cc}]+)*$/u;
/** Maximum number of values indexed per field and instance. */
const VALUES_MAX = 100;
/** Maximum size of an index key; it must fit in one index entry together with the subject. */
const KEY_BYTES_MAX = 500;
const VALUE_CHARACTERS_MAX = 500;
/** Up to this many word suffixes of a value are indexed, so that `Lindqvist` finds `Mara Lindqvist`. */
const WORDS_MAX = 6;

/** One index entry of a searchable field. */
export interface FieldEntry {
  readonly key: string;
  readonly value: string;
  /** Whether the key covers the whole value rather than a suffix. */
  readonly whole: boolean;
}

/** @throws {InvalidProjectError} if a searchable field is malformed, repeated, or masked by its name */
export function requireSearchable({ machines, redaction }: ProjectDefinition): void {
  for (const [index, machine] of machines.entries()) {
    const { searchable } = machine;
    if (searchable === undefined) continue;
    const refuse = (problem: string) =>
      new InvalidProjectError(`machines[${index}].searchable`, problem);
    if (!Array.isArray(searchable) || searchable.length > FIELDS_MAX) {
      throw refuse(`must be a list of at most ${FIELDS_MAX} context paths`);
    }
    const redactor = redactorOf(machineRedactionOf(machine, redaction), namesOfMachines(machines));
    for (const [at, field] of searchable.entries()) {
      if (typeof field !== "string" || !PATH.test(field) || field.startsWith("/")) {
        throw refuse(`'${String(field)}' must be a dotted path such as 'invoice.number'`);
      }
      if (searchable.indexOf(field) !== at) throw refuse(`'${field}' appears twice`);
      if (isMaskedByName(field, redactor)) {
        throw refuse(
          `'${field}' is masked by the redaction rules, so it cannot be searchable; to show and search it, add its name to 'redaction.allowedKeys'`,
        );
      }
    }
  }
}

function isMaskedByName(field: string, redactor: Redactor): boolean {
  const path = field.split(".");
  const sample = path.reduceRight<unknown>((value, name) => ({ [name]: value }), "sample");
  return unmaskedValues(sample, redactor.redact(sample).value, path).length === 0;
}

/** Normalize a field's value for comparison, removing case, accents, spaces and punctuation. */
export function fieldKeyOf(value: string): string {
  return wordsOf(value).join("");
}

function wordsOf(value: string): string[] {
  const plain = value.normalize("NFKD").toUpperCase().toLowerCase().replaceAll("ς", "σ");
  return plain.replace(/[\u0300-\u036f]/g, "").match(/[\p{L}\p{N}\p{M}]+/gu) ?? [];
}

/**
 * The index entries of one field. Only strings and numbers that redaction left unchanged are indexed.
 *
 * @param masked - `context` after redaction
 */
export function fieldEntriesOf(field: string, context: unknown, masked: unknown): FieldEntry[] {
  const entries = new Map<string, FieldEntry>();
  for (const found of unmaskedValues(context, masked, field.split(".")).slice(0, VALUES_MAX)) {
    if (found.length > VALUE_CHARACTERS_MAX) continue;
    const value = found.replace(/[\p{Cc}\p{Cs}]/gu, " ");
    const words = wordsOf(value);
    for (let from = 0; from < Math.min(words.length, WORDS_MAX); from += 1) {
      const key = words.slice(from).join("");
      if (Buffer.byteLength(key) > KEY_BYTES_MAX || entries.get(key)?.whole) continue;
      entries.set(key, { key, value, whole: from === 0 });
    }
  }
  return [...entries.values()];
}

function unmaskedValues(raw: unknown, masked: unknown, path: readonly string[]): string[] {
  if (Array.isArray(raw)) {
    if (!Array.isArray(masked)) return [];
    return raw.flatMap((element, at) => unmaskedValues(element, masked[at], path));
  }
  const [name, ...rest] = path;
  if (name === undefined) {
    const isPlain = typeof raw === "string" || typeof raw === "number";
    return isPlain && raw === masked ? [String(raw)] : [];
  }
  if (!isJsonObject(raw) || !isJsonObject(masked) || !Object.hasOwn(raw, name)) return [];
  return unmaskedValues(raw[name], masked[name], rest);
}
