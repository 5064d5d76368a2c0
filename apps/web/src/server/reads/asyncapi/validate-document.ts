import { keptByText } from "./kept-by-text.ts";
import { runParser } from "./run-parser.ts";

/** Whether a document is AsyncAPI, and if not, what is wrong with which field. */
export type Validity =
  | { readonly isValid: true }
  | { readonly isValid: false; readonly problems: readonly DocumentProblem[] };

/** One thing that is wrong with a document. */
export interface DocumentProblem {
  /** Dotted, as in `channels.inbound.address`; empty for the whole. */
  readonly field: string;
  readonly message: string;
}

const PROBLEMS_MAX = 20;
const KEPT_MAX = 500;

/** Check a document offline, as the JSON text it is handed out as. The first check of a process loads the validator, which takes most of a second. */
export const validateDocument = keptByText(KEPT_MAX, validate);

async function validate(text: string): Promise<Validity> {
  const problems = (await runParser(text)).problems
    .slice(0, PROBLEMS_MAX)
    .map(({ field, problem }) => ({ field, message: problem }));
  return problems.length === 0 ? { isValid: true } : { isValid: false, problems };
}
