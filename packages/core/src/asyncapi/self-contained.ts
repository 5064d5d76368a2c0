import { isJsonObject, type JsonObject, type JsonValue } from "../kernel/json.ts";
import { followPointer, partOf } from "../schemas/resolve-schema.ts";
import { type Path, pathOf, pointerOf } from "./document-path.ts";

const SCHEMA_FORMATS = /^application\/(vnd\.aai\.asyncapi|schema)(\+json|\+yaml)?(;|$)/;
const IN_SCHEMA = /\/(?:payload|headers)\/|^#\/components\/schemas\//;
const SERVER = /^#(?:\/components)?\/servers\/[^/]+$/;
const OPERATION = /^#(?:\/components)?\/operations\/[^/]+$/;
/** Matches document locations where AsyncAPI accepts only a reference. */
const LINK = /\/(?:messages|servers)\/\d+$|\/reply\/channel$/;
/** Matches document locations where a placeholder note would not be valid AsyncAPI. */
const NO_NOTE =
  /\/(?:correlationId|externalDocs|reply|reply\/address|bindings(?:\/[^/]+)?|(?:security|tags|examples)\/\d+)$|^#(?:\/components)?\/(?:operations|securitySchemes|correlationIds|externalDocs|tags|replies|replyAddresses|\w+Bindings)\/[^/]+$/;

/** Whether pages can display, and the validator can check, schemas of this `schemaFormat`. */
export function isDisplayable(schemaFormat: string): boolean {
  return SCHEMA_FORMATS.test(schemaFormat);
}

/** Replace external references and unsupported schema formats with a note, or omit them where a note is not valid. */
export function selfContained(document: JsonObject): JsonObject {
  return partOf(copy(document, [], document));
}

function copy(value: JsonValue, at: Path, root: JsonObject): JsonValue | undefined {
  if (Array.isArray(value)) {
    return value
      .map((item, index) => copy(item, [...at, String(index)], root))
      .filter((item) => item !== undefined);
  }
  if (!isJsonObject(value)) return value;
  const { $ref, schemaFormat, schema } = value;
  const external = typeof $ref === "string" ? externalTarget($ref, root) : undefined;
  if (external !== undefined) return replacement(String($ref), external, pointerOf(at), root);
  if (isExternal(partOf(value.channel).$ref) && OPERATION.test(pointerOf(at))) return undefined;
  if (typeof schemaFormat === "string" && schema !== undefined && !isDisplayable(schemaFormat)) {
    return {
      description: `Described as ${schemaFormat}.`,
      "x-schema-format": schemaFormat,
      "x-schema": copy(schema, [...at, "schema"], root) ?? null,
    };
  }
  return Object.fromEntries(
    Object.entries(value).flatMap(([key, inner]) => {
      const copied = copy(inner, [...at, key], root);
      return copied === undefined ? [] : [[key, copied]];
    }),
  );
}

function replacement(
  ref: string,
  external: string,
  place: string,
  root: JsonObject,
): JsonObject | undefined {
  const isStructure = !IN_SCHEMA.test(place);
  if (isStructure && NO_NOTE.test(place)) return undefined;
  if (followPointer(root, ref) !== undefined) return { $ref: ref }; // Keep a local reference, because its target is replaced by the note.
  if (isStructure && LINK.test(place)) return undefined;
  const note = { description: `Defined elsewhere: ${external}`, "x-not-fetched": external };
  if (!SERVER.test(place)) return note;
  const address = String(root.asyncapi).startsWith("2.") ? "url" : "host";
  return { [address]: "unknown", protocol: "unknown", ...note };
}

/**
 * The external reference behind `ref`: `ref` itself, or an external `$ref` on the local path that it points to.
 * Undefined if there is none.
 */
function externalTarget(ref: string, root: JsonObject): string | undefined {
  if (isExternal(ref)) return ref;
  let part = root;
  for (const key of pathOf(ref)) {
    part = partOf(part[key]);
    if (isExternal(part.$ref)) return String(part.$ref);
  }
  return undefined;
}

function isExternal(ref: JsonValue | undefined): boolean {
  return typeof ref === "string" && !ref.startsWith("#");
}
