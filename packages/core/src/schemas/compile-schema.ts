import { Ajv, type ErrorObject } from "ajv";
import addFormats from "ajv-formats";
import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { unescapePointerName } from "../kernel/json-pointer.ts";
import { errorMessage } from "../kernel/thrown.ts";
import { InvalidSchemaError } from "./errors.ts";

/** The first validation error in some data. Never includes a value from the data, which may be secret. */
export interface SchemaMismatch {
  /** The path of the invalid field, such as `data.lines[0].price`. */
  readonly field: string;
  readonly problem: string;
}

/** Validates data. Returns undefined if it is valid. */
export type SchemaCheck = (data: JsonValue) => SchemaMismatch | undefined;

/**
 * Compile a JSON Schema. Validation stops at the first mismatch, which bounds the cost of a malicious envelope.
 *
 * @throws {InvalidSchemaError} if it is not a valid draft 07 JSON Schema
 */
export function compileSchema(schema: JsonObject): SchemaCheck {
  const ajv = new Ajv({ strict: false, ownProperties: true, validateFormats: true, logger: false });
  // The package is CommonJS, so its declared default export does not match the callable module at run time.
  (addFormats as unknown as (ajv: Ajv) => void)(ajv);
  const { $id: _id, $schema: _dialect, ...own } = schema;
  const validate = compile(ajv, own);
  return (data) => {
    if (validate(data)) return undefined;
    const [error] = validate.errors ?? [];
    return error ? mismatchOf(error) : { field: "data", problem: "does not fit" };
  };
}

function compile(ajv: Ajv, schema: JsonObject) {
  try {
    return ajv.compile<JsonValue>(schema);
  } catch (cause) {
    throw new InvalidSchemaError("", `cannot be used: ${errorMessage(cause)}`, { cause });
  }
}

/**
 * Convert an Ajv error to a mismatch. Property names in the path are truncated, because they may come from the
 * producer.
 */
function mismatchOf({ instancePath, keyword, params, message }: ErrorObject): SchemaMismatch {
  const field = `data${pathOf(instancePath)}`;
  if (keyword === "required") {
    return { field: `${field}.${String(params.missingProperty)}`, problem: "is missing" };
  }
  if (keyword === "additionalProperties") {
    return {
      field: `${field}.${String(params.additionalProperty).slice(0, NAME_CHARS_MAX)}`,
      problem: "is not declared",
    };
  }
  if (keyword === "const" || keyword === "enum") {
    return {
      field,
      problem: `${message}: ${JSON.stringify(params.allowedValues ?? params.allowedValue)}`,
    };
  }
  return { field, problem: message ?? `does not fit '${keyword}'` };
}

const NAME_CHARS_MAX = 100;

/** Convert a JSON Pointer to property access syntax: `/lines/0/price` becomes `.lines[0].price`. */
function pathOf(pointer: string): string {
  return pointer
    .split("/")
    .slice(1)
    .map((part) => unescapePointerName(part).slice(0, NAME_CHARS_MAX))
    .map((part) => (/^\d+$/.test(part) ? `[${part}]` : `.${part}`))
    .join("");
}
