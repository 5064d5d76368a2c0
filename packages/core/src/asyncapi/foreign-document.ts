import { SagascopeError } from "../kernel/errors.ts";
import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { referencesOf } from "../schemas/data-schema.ts";
import { ASYNCAPI_VERSIONS } from "./asyncapi-options.ts";
import { type Bundle, bundleDocument } from "./bundle-document.ts";
import {
  convertDocument,
  isVersionTwo,
  keepBindingAsExtension,
  unconvertedParts,
  withoutForeignPayloads,
} from "./convert-document.ts";
import { inThread } from "./document-thread.ts";
import { InvalidDocumentError } from "./errors.ts";
import { locateProblem, writtenPath } from "./locate-problem.ts";
import { selfContained } from "./self-contained.ts";
import type { AsyncapiProblem } from "./validate-asyncapi.ts";

/** An external service's document, safe to store and display. */
export interface ForeignDocument {
  readonly document: JsonObject;
  /** The external references that were not fetched, with their paths. */
  readonly notFetched: readonly { readonly path: string; readonly ref: string }[];
  /** The other local files that were included. */
  readonly files?: readonly string[];
}

/** Validates a document; injectable for tests. */
type Validate = (document: JsonObject) => Promise<readonly AsyncapiProblem[]>;

const validateInThread: Validate = (document) => inThread("validate", JSON.stringify(document));

/**
 * Read and validate the AsyncAPI document of an external service; 2.x is converted to 3.0.0. Nothing is fetched from the network:
 * unresolved references and unsupported schema formats are replaced with a note.
 *
 * @param file - where the text came from; with it, references to files in its folder are followed
 * @throws {InvalidDocumentError} naming the field and its line
 * @throws {MissingExtraError} if `@asyncapi/parser`, or for 2.x `@asyncapi/converter`, is not installed
 */
export async function readForeignDocument(
  text: string,
  validate: Validate = validateInThread,
  file?: string,
): Promise<ForeignDocument> {
  const bundle = await bundleDocument(text, "folder", file);
  const source = bundle.document;
  const versions: readonly unknown[] = ASYNCAPI_VERSIONS;
  if (!versions.includes(source.asyncapi) && !isVersionTwo(source)) {
    const found =
      source.asyncapi === undefined ? "nothing" : `'${String(source.asyncapi).slice(0, 20)}'`;
    throw await bundle.errorAt(
      ["asyncapi"],
      `must be 2.0.0 to 2.6.0, ${versions.join(" or ")}, got ${found}`,
    );
  }
  const document = selfContained(await toVersionThree(selfContained(source), bundle, validate));
  const found = await findProblem(document, validate, isVersionTwo(source));
  if (found === undefined) return resultOf(document, bundle);
  if (!isVersionTwo(source)) throw await bundle.errorAt(found.path, found.problem);
  throw await conversionError(`${found.path.join(".")} ${found.problem}`, bundle, validate);
}

/** Read a document for comparison: like {@link readForeignDocument}, but it is not validated and nothing is replaced. */
export async function readComparableDocument(
  text: string,
  file?: string,
): Promise<ForeignDocument> {
  const bundle = await bundleDocument(text, "anywhere", file);
  const source = bundle.document;
  const document = await toVersionThree(source, bundle, validateInThread);
  // As fields of the document, these are compared like any other field that has no rule.
  return resultOf({ ...document, ...(isVersionTwo(source) && unconvertedParts(source)) }, bundle);
}

function resultOf(document: JsonObject, { document: source, files }: Bundle): ForeignDocument {
  const notFetched = [...referencesOf(source)].filter(({ ref }) => !ref.startsWith("#"));
  return { document, notFetched, files };
}

async function toVersionThree(source: JsonObject, bundle: Bundle, validate: Validate) {
  try {
    return isVersionTwo(source) ? await convertDocument(source) : source;
  } catch (error) {
    if (error instanceof SagascopeError) throw error;
    throw await conversionError((error as Error).message, bundle, validate);
  }
}

/**
 * The error for a failed conversion. Look for the mistake in the original document, because paths in the converted one
 * mean nothing to its author.
 */
async function conversionError(reason: string, bundle: Bundle, validate: Validate) {
  const found = await findProblem(withoutForeignPayloads(selfContained(bundle.document)), validate);
  if (found) return bundle.errorAt(found.path, found.problem);
  return new InvalidDocumentError("", `cannot be converted to AsyncAPI 3: ${reason}`);
}

async function findProblem(document: JsonObject, validate: Validate, isConverted = false) {
  // Examples are removed because the validator would match them against patterns, and a hostile pattern can take hours.
  const problems = await validate(withoutExamples(document) as JsonObject);
  const paths = isConverted ? problems.map(({ field }) => writtenPath(document, field)) : [];
  const renamed = paths.filter((path) => keepBindingAsExtension(document, path));
  if (renamed.length > 0) return findProblem(document, validate, true);
  return problems.length === 0 ? undefined : locateProblem(document, problems);
}

function withoutExamples(value: JsonValue): JsonValue {
  if (Array.isArray(value)) return value.map(withoutExamples);
  if (typeof value !== "object" || value === null) return value;
  const object = value as JsonObject;
  const isSchema = typeof object.type === "string" || typeof object.pattern === "string";
  const isExample = (key: string, inner: JsonValue) =>
    (key === "examples" && Array.isArray(inner)) || (key === "default" && isSchema);
  return Object.fromEntries(
    Object.entries(object)
      .filter(([key, inner]) => !isExample(key, inner))
      .map(([key, inner]) => [key, withoutExamples(inner)]),
  );
}
