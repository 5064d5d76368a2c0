/** A recorded error as Node.js prints one: `Error [ECONNRESET]: socket hang up`. */
export function errorText(error: {
  readonly name: string;
  readonly message: string;
  readonly code?: string | undefined;
}): string {
  const { name, code, message } = error;
  return `${name}${code === undefined ? "" : ` [${code}]`}: ${message}`;
}
