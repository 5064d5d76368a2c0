import path from "node:path";

/** The root of the repository. */
export const ROOT = path.resolve(import.meta.dirname, "../..");

/** Resolve a path relative to the repository root. */
export const fromRoot = (...parts) => path.join(ROOT, ...parts);
