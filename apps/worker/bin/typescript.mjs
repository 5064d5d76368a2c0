// Lets Node load TypeScript without a build: a project's code through tsx, and our own sources through
// `own-sources.mjs`.
import { register as registerHooks } from "node:module";
import { register } from "tsx/esm/api";

/** The sources of this program and of the engine. */
const folders = [
  new URL("../src/", import.meta.url),
  new URL("./", import.meta.resolve("@sagascope/core")),
];

register();
registerHooks("./project-sources.mjs", import.meta.url);
registerHooks("./engine-aliases.mjs", import.meta.url);
// Register our own loader after tsx, because hooks registered later run first.
registerHooks("./own-sources.mjs", {
  parentURL: import.meta.url,
  data: folders.map(({ href }) => href),
});
