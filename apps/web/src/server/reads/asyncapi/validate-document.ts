import { memoizeByTextHash } from "./memoize-by-text-hash.ts";
import { runParser } from "./run-parser.ts";

export type Validity =
  | { readonly isValid: true }
  | { readonly isValid: false; readonly problems: readonly DocumentProblem[] };

export interface DocumentProblem {
  /** A dotted path such as `channels.inbound.address`; empty for the whole document. */
  readonly field: string;
  readonly message: string;
}

const PROBLEMS_MAX = 20;
const CACHE_SIZE_MAX = 500;

/**
 * Validate a document's JSON text offline. The first call in a process loads the validator, which takes almost a
 * second.
 */
export const validateDocument = memoizeByTextHash(CACHE_SIZE_MAX, validate);

async function validate(text: string): Promise<Validity> {
  const problems = (await runParser(text)).problems
    .slice(0, PROBLEMS_MAX)
    .map(({ field, problem }) => ({ field, message: problem }));
  return problems.length === 0 ? { isValid: true } : { isValid: false, problems };
}
