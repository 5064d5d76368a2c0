import { hostname } from "node:os";
import { newId } from "../../kernel/ids.ts";

/** Length of the random suffix after the host name. */
const SUFFIX_LENGTH = 12;

/** A unique owner name for claims. It is for display and never used as a fencing token. */
export function defaultOwner(): string {
  return `${hostname()}:${newId().replaceAll("-", "").slice(-SUFFIX_LENGTH)}`;
}
