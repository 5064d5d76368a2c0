import { randomBytes } from "node:crypto";
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import path from "node:path";

/**
 * Replace the keys that `next build` generates, which every installation of the package would share, with random ones. The console
 * uses neither draft mode nor server actions, so replicas need not agree on them. Call it before Next.js starts.
 *
 * Next.js has no setting for the preview keys and the installed package is read-only, so reads of their file are answered from
 * memory. The package omits that file: if Next.js ever reads it another way, the console fails instead of using a shared key.
 *
 * @param {string} distDir the build's `.next` directory
 */
export function installOwnKeys(distDir) {
  const preview = {
    previewModeId: randomBytes(16).toString("hex"),
    previewModeSigningKey: randomBytes(32).toString("hex"),
    previewModeEncryptionKey: randomBytes(32).toString("hex"),
  };
  Object.assign(process.env, {
    NEXT_SERVER_ACTIONS_ENCRYPTION_KEY: randomBytes(32).toString("base64"),
    __NEXT_PREVIEW_MODE_ID: preview.previewModeId,
    __NEXT_PREVIEW_MODE_SIGNING_KEY: preview.previewModeSigningKey,
    __NEXT_PREVIEW_MODE_ENCRYPTION_KEY: preview.previewModeEncryptionKey,
  });

  const file = path.join(distDir, "server/preview-props.json");
  const text = JSON.stringify(preview);
  const isKeyFile = (name) => typeof name === "string" && path.resolve(name) === file;
  const { readFileSync } = fs;
  const { readFile } = fs.promises;
  fs.readFileSync = (name, options) => (isKeyFile(name) ? text : readFileSync(name, options));
  fs.promises.readFile = async (name, options) =>
    isKeyFile(name) ? text : readFile(name, options);
  syncBuiltinESMExports();
}
