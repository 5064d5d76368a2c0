/** Call the bank. It applies each idempotency key once, and returns the same response to a repeated request. */
export async function callBank(path: "charges" | "refunds", body: object, signal: AbortSignal) {
  const response = await fetch(`${process.env.BANK_URL}/${path}`, {
    method: "POST",
    body: JSON.stringify(body),
    signal,
  });
  if (!response.ok) throw response;
  return (await response.json()) as { isDeclined: boolean };
}
