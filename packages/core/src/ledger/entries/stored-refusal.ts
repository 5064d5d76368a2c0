import type { ErrorRecord } from "../../dead-letters/letter.ts";
import { statusCodesOf } from "../../dead-letters/status-codes.ts";
import { outcomeOfError } from "../../kernel/unknown-outcome.ts";

/** A cause is not stored if its wrapper quotes it, so the wrapper's message is all that is left of its code. */
const NOT_CONNECTED =
  /\b(ECONNREFUSED|ENOTFOUND|EAI_AGAIN|E(HOST|NET)UNREACH|NGHTTP2_REFUSED_STREAM)\b/;

/**
 * The kind of refusal that a stored error is, if any. Release 0.4 set `refused` for both kinds, and did not store
 * everything that it judged by, so its refusal is definite only if the record still shows that.
 */
export function refusalOf(error: ErrorRecord): ErrorRecord["refusal"] {
  if (error.refusal !== undefined || !error.refused) return error.refusal;
  const isDefinite =
    error.retryAfterMs === undefined &&
    ![error, ...(error.causes ?? [])].some(showsFailureToConnect) &&
    outcomeOfError(rebuild(error)) === "refused";
  return isDefinite ? "definite" : "inconclusive";
}

function showsFailureToConnect({ code, message }: Pick<ErrorRecord, "code" | "message">): boolean {
  return NOT_CONNECTED.test(`${code} ${message}`);
}

function rebuild({ causes = [], fields, ...error }: ErrorRecord): object {
  const [outermost, ...inner] = [error, ...causes].map(({ name, code, message }) => ({
    name,
    code,
    message,
    status: Number(statusCodesOf(message)[0]),
  }));
  const cause = inner.reduceRight<object | undefined>(
    (next, one) => ({ ...one, cause: next }),
    undefined,
  );
  // That release took a PostgreSQL error, which has a `severity`, for a refusal.
  const nonRetryable = error.name === "NonRetryableError" || fields?.severity !== undefined;
  return { ...outermost, ...fields, cause, nonRetryable };
}
