import type { JsonObject } from "../kernel/json.ts";
import { isConvertible, toJsonSchema } from "../schemas/data-schema.ts";
import { InvalidSchemaError } from "../schemas/errors.ts";
import { isStandardSchema } from "../schemas/standard-schema.ts";
import { InvalidSagaError } from "./errors.ts";

/** What documents and the console can show of a saga's input schema. */
export interface InputDescription {
  readonly jsonSchema?: JsonObject;
  readonly warnings: readonly string[];
}

/** @throws {InvalidSagaError} unless `input` is absent or a Standard Schema */
export function describeInput(saga: string, input: unknown): InputDescription {
  if (input === undefined) return { warnings: [] };
  if (!isStandardSchema(input))
    throw new InvalidSagaError(
      `input of saga '${saga}' must be a Standard Schema, such as one of zod, Valibot or ArkType`,
    );
  if (!isConvertible(input)) return { warnings: [] };
  try {
    return { jsonSchema: toJsonSchema(input), warnings: [] };
  } catch (error) {
    if (!(error instanceof InvalidSchemaError)) throw error;
    return {
      warnings: [
        `the input schema of saga '${saga}' is applied, but AsyncAPI and the console do not show it, because it ${error.problem}`,
      ],
    };
  }
}
