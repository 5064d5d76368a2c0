// The HTTP client also runs where there is no Buffer.

/** Bytes as base64. */
export function toBase64(bytes: Uint8Array): string {
  if (globalThis.Buffer !== undefined) return globalThis.Buffer.from(bytes).toString("base64");
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
}

/** The bytes of a base64 text: a Buffer where the runtime has them. */
export function fromBase64(text: string): Uint8Array {
  if (globalThis.Buffer !== undefined) return globalThis.Buffer.from(text, "base64");
  return Uint8Array.from(atob(text), (character) => character.charCodeAt(0));
}
