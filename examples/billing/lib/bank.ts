import { RetryPolicy } from "sagascope";

export const retry = new RetryPolicy({ maxAttempts: 5 });

/** The bank applies each key once, and repeats its answer. */
export async function callBank(path: "charges" | "refunds", body: object, signal: AbortSignal) {
  const response = await fetch(`${process.env.BANK_URL}/${path}`, {
    method: "POST",
    body: JSON.stringify(body),
    signal,
  });
  if (!response.ok) throw response;
  return (await response.json()) as { isDeclined: boolean };
}
