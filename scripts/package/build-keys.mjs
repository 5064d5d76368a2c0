import { readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import path from "node:path";

/**
 * Remove the keys that `next build` generated from a copy of the build; `apps/web/serve/own-keys.mjs` supplies new keys
 * at startup.
 *
 * @param {string} distDir the copy's `.next` directory
 * @throws if a key appears in an unexpected file, where Next.js might use it
 */
export function removeBuildKeys(distDir) {
  const read = (name) => readFileSync(path.join(distDir, name), "utf8");
  const preview = Object.values(JSON.parse(read("server/preview-props.json")));
  const { encryptionKey } = JSON.parse(read("server/server-reference-manifest.json"));
  rmSync(path.join(distDir, "server/preview-props.json"));

  const keys = [...preview, encryptionKey];
  for (const name of readdirSync(distDir, { recursive: true })) {
    if (!statSync(path.join(distDir, name)).isFile()) continue;
    const text = read(name);
    if (!keys.some((key) => text.includes(key))) continue;
    if (!/(^|[\\/])(server-reference|prerender)-manifest\.js(on)?$/.test(name))
      throw new Error(`${name} contains a key that the build generated`);
    writeFileSync(
      path.join(distDir, name),
      keys.reduce((rest, key) => rest.replaceAll(key, ""), text),
    );
  }
}
