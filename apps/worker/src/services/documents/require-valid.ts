import { type JsonObject, validateAsyncapi } from "@sagascope/core";
import { SagascopeError } from "@sagascope/core/errors";
import { plural } from "@sagascope/core/internal/words";
import { UsageError } from "../../cli/errors.ts";

/** The validator's type; tests inject a fake. */
type Validate = typeof validateAsyncapi;

/**
 * Reject a document that is not valid AsyncAPI.
 *
 * @param note - called for each problem, with its field
 * @throws {UsageError} if the document is invalid or the validator is not installed
 */
export async function requireValid(
  document: JsonObject,
  note: (text: string) => void,
  validate: Validate = validateAsyncapi,
): Promise<void> {
  const problems = await problemsOf(document, validate);
  for (const { field, problem } of problems) note(field === "" ? problem : `${field}: ${problem}`);
  if (problems.length === 0) return;
  const version = String(document.asyncapi).replace(/\.0$/, "");
  throw new UsageError(
    `the document is not valid AsyncAPI ${version}: ${plural(problems.length, "problem")}`,
  );
}

async function problemsOf(document: JsonObject, validate: Validate) {
  try {
    return await validate(document);
  } catch (error) {
    if (!(error instanceof SagascopeError)) throw error;
    throw new UsageError(`--validate needs an optional package: ${error.message}`, {
      cause: error,
    });
  }
}
