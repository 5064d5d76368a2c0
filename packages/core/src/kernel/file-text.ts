/** What to say, after a file's name, if {@link decodeFileText} refuses it. */
export const NOT_UTF8 = "is not UTF-8 text; save it as UTF-8";

/** The text of a user's file, without a byte order mark; undefined if it is not UTF-8 text. */
export function decodeFileText(bytes: Uint8Array): string | undefined {
  // No text has a NUL. UTF-16 without a byte order mark does, and can be valid UTF-8.
  if (bytes.includes(0)) return undefined;
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}
