// Lets Node load TypeScript without a build: a project's code through tsx, and our own sources through
// `own-sources.mjs`.
import { register } from "tsx/esm/api";
import { addHooks } from "./add-hooks.mjs";
import * as engine from "./engine-aliases.mjs";
import * as own from "./own-sources.mjs";
import * as project from "./project-sources.mjs";

/** The sources of this program and of the engine. */
const folders = [
  new URL("../src/", import.meta.url),
  new URL("./", import.meta.resolve("@sagascope/core")),
];

register();
addHooks("./project-sources.mjs", project);
addHooks("./engine-aliases.mjs", engine);
addHooks(
  "./own-sources.mjs",
  own,
  folders.map(({ href }) => href),
);
