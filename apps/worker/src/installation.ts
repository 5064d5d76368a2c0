import path from "node:path";
import { pathToFileURL } from "node:url";

/** Whether this code runs from the repository's sources rather than from `dist` of the installed package. */
export const IS_CHECKOUT = import.meta.filename.endsWith(".ts");

/** The folder of the repository or of the installed package. */
export const ROOT = path.resolve(import.meta.dirname, IS_CHECKOUT ? "../../.." : "../../../..");

/** The URL of a script in `apps/worker/bin`, which ships uncompiled. */
export function binUrl(name: string): string {
  return pathToFileURL(path.join(ROOT, "apps/worker/bin", name)).href;
}
