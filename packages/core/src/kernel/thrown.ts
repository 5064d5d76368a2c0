import { isError } from "./realm.ts";

/** The readable fields of a thrown value. */
export interface Thrown {
  readonly name: string;
  readonly message: string;
  readonly code?: string;
  readonly stack?: string;
}

/** Describe any thrown value. Some SDKs reject with a plain `{ code, message }`, and others with a response body. Never throws. */
export function describeThrown(value: unknown): Thrown {
  try {
    if (typeof value !== "object" || value === null)
      return { name: "Error", message: String(value) };
    const { name, message, code, stack } = value as Record<string, unknown>;
    return {
      name: typeof name === "string" ? name : "Error",
      message: typeof message === "string" ? message : objectText(value),
      ...(typeof code === "string" || typeof code === "number" ? { code: String(code) } : {}),
      ...(typeof stack === "string" ? { stack } : {}),
    };
  } catch {
    return { name: "Error", message: "an object that cannot be read was thrown" };
  }
}

function objectText(value: object): string {
  if (value instanceof Response) return `HTTP ${value.status} ${value.statusText}`.trim();
  const text = typeof value.toString === "function" ? String(value) : "";
  return text === "" || text.includes("[object ") ? JSON.stringify(value) : text;
}

/** The message of an `Error` from any realm, or any other thrown value as a string. */
export function errorMessage(error: unknown): string {
  return isError(error) ? error.message : String(error);
}
