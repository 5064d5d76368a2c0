import { toStoredJson } from "../../kernel/lost-values.ts";
import { isBytes } from "../../kernel/realm.ts";
import { MAX_DATA_DEPTH } from "../envelope.ts";

export interface EncodedBody {
  readonly payload: Uint8Array;
  /** Undefined if the body is raw bytes or absent. */
  readonly contentType: string | undefined;
}

/**
 * Encode a published body: bytes unchanged, strings as UTF-8, and anything else as compact JSON without escaping
 * non-ASCII characters. A class instance is serialized by its `toJSON` or its own properties; `undefined` gives an
 * empty body.
 *
 * @throws {InvalidJsonError} if the body is not serializable, is cyclic, or exceeds the depth limit for envelope data
 */
export function encodeBody(body: unknown): EncodedBody {
  if (body === undefined) return { payload: new Uint8Array(), contentType: undefined };
  if (isBytes(body)) return { payload: Uint8Array.from(body), contentType: undefined };
  if (typeof body === "string") {
    return { payload: Buffer.from(body, "utf8"), contentType: "text/plain; charset=utf-8" };
  }
  const text = JSON.stringify(toStoredJson(body, "message body", MAX_DATA_DEPTH));
  return { payload: Buffer.from(text, "utf8"), contentType: "application/json" };
}
