/** The error's `code`, if it is a string. */
export function codeOf(error: unknown): string | undefined {
  const { code } = (error ?? {}) as { readonly code?: unknown };
  return typeof code === "string" ? code : undefined;
}

/** The system error code, such as `ECONNREFUSED`, from anywhere in the cause chain. */
export function causeOf(error: unknown): string {
  for (let at = error; at instanceof Error; at = at.cause) {
    const code = codeOf(at);
    if (code !== undefined && /^E[A-Z_]+$/.test(code)) return ` (${code})`;
  }
  return "";
}

/** The error's code or class. Unlike its message, neither can hold a secret. */
export function nameOf(error: unknown): string {
  return codeOf(error) ?? (error instanceof Error ? error.name : "no error");
}

/** The message, which may be shown only if the error is Sagascope's own. */
export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : "";
}
