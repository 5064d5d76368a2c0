import Module from "node:module";

/**
 * For each major version, the first Node release in which tsx uses synchronous hooks. Our hooks must be of the same
 * kind to run before tsx's.
 */
const SYNCHRONOUS_SINCE = { 22: "22.22.3", 24: "24.11.1" };
const { node } = process.versions;
const since = SYNCHRONOUS_SINCE[Number.parseInt(node, 10)] ?? "25.1.0";

/**
 * Register the module hooks of a file in this folder. Hooks that are registered later run first.
 *
 * @param {string} file
 * @param {{ initialize?: Function, resolve?: Function, load?: Function }} hooks - the file's exports
 * @param {unknown} [data] - for `initialize`
 */
export function addHooks(file, { initialize, resolve, load }, data) {
  if (node.localeCompare(since, "en", { numeric: true }) < 0) {
    Module.register(file, { parentURL: import.meta.url, data });
  } else {
    initialize?.(data);
    Module.registerHooks({ resolve, load });
  }
}
