import { errorChainText } from "../../../dead-letters/error-chain.ts";
import type { ErrorRecord } from "../../../dead-letters/letter.ts";
import type { Retry } from "../../../kernel/display-status.ts";
import type { Redactor } from "../../../kernel/redaction/redactor.ts";
import { detailedWaitOf, type StoredWait } from "../../../kernel/service-wait.ts";
import type { EffectCall } from "../../../ports/step-commit.ts";
import { stepOfCompensation } from "../../../sagas/saga-names.ts";
import { readDisplayRedaction } from "../projects/read-redaction.ts";
import type { Sql } from "../sql.ts";

/** An element of `retriesOfInstance`. */
export interface StoredRetry {
  readonly name: string;
  readonly error: ErrorRecord | null;
  readonly call: EffectCall;
  readonly attempts: number;
  readonly dueAt: string | null;
  readonly calls: number;
  readonly isExhausted: boolean;
  readonly wait: StoredWait | null;
}

/** Convert a stored retry for display. Attempts are numbered as the service sees them. */
export function toRetry(stored: StoredRetry, redactor: Redactor): Retry {
  const { name, error, call, attempts, dueAt, calls, isExhausted, wait } = stored;
  const undone = stepOfCompensation(name);
  const mask = (text: string): string => redactor.redactErrorText(text, call);
  const made = (call.earlierAttempts ?? 0) + attempts;
  const hasNext = wait !== null || (dueAt !== null && !isExhausted);
  const withoutError = wait !== null && made === 0 ? "not sent yet" : "timed out";
  return {
    step: undone ?? name,
    isCompensation: undone !== undefined,
    ...(call.forEach && { items: calls }),
    error: error === null ? withoutError : errorChainText(error, mask),
    attempt: made + Number(hasNext),
    ...(dueAt !== null && wait === null && { nextAt: new Date(dueAt) }),
    isExhausted,
    ...(wait && { waitingFor: detailedWaitOf(wait) }),
  };
}

/** A row with `retriesOfInstance() AS retries`. */
export interface WithStoredRetries {
  readonly machineId: string;
  readonly retries: readonly StoredRetry[] | null;
}

/** Convert the rows' stored retries. A row without any gets no `retries` field. */
export async function maskRetries<Row extends WithStoredRetries>(
  sql: Sql,
  rows: readonly Row[],
): Promise<(Omit<Row, "retries"> & { readonly retries?: readonly Retry[] })[]> {
  const redaction = rows.some(({ retries }) => retries) && (await readDisplayRedaction(sql));
  return rows.map(({ retries, ...row }) =>
    retries && redaction
      ? { ...row, retries: retries.map((one) => toRetry(one, redaction.of(row.machineId))) }
      : row,
  );
}
