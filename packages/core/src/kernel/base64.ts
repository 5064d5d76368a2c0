// These functions fall back to `btoa` and `atob`, because the HTTP client also runs on runtimes without `Buffer`.

export function toBase64(bytes: Uint8Array): string {
  if (globalThis.Buffer !== undefined) return globalThis.Buffer.from(bytes).toString("base64");
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
}

/** Decode base64. The result is a `Buffer` if the runtime has that class. */
export function fromBase64(text: string): Uint8Array {
  if (globalThis.Buffer !== undefined) return globalThis.Buffer.from(text, "base64");
  return Uint8Array.from(atob(text), (character) => character.charCodeAt(0));
}
