/** The headers that have a text form, and the content type. */
export function headersOf(
  headers: Readonly<Record<string, unknown>>,
  contentType: unknown,
): Readonly<Record<string, string>> {
  const entries = Object.entries(headers).flatMap(([name, value]) => {
    const text = headerText(value);
    return text === undefined ? [] : [[name, text] as const];
  });
  return {
    ...Object.fromEntries(entries),
    ...(typeof contentType === "string" ? { "content-type": contentType } : {}),
  };
}

/**
 * A header's value as text. The CloudEvents AMQP binding allows native types for attributes; an AMQP 0-9-1 timestamp is
 * in seconds.
 */
function headerText(value: unknown): string | undefined {
  if (value === null || value === undefined) return undefined;
  if (typeof value !== "object" || Buffer.isBuffer(value)) return String(value);
  if (!("!" in value && value["!"] === "timestamp" && "value" in value)) return undefined;
  const time = new Date(Number(value.value) * 1_000);
  return Number.isNaN(time.getTime()) ? undefined : time.toISOString();
}
