import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { ROOT } from "../steps/paths.mjs";
import { removeBuildKeys } from "./build-keys.mjs";

let dist;
const file = (name) => path.join(dist, "server", name);

beforeEach(() => {
  dist = mkdtempSync(path.join(tmpdir(), "sagascope-keys-"));
  mkdirSync(file(""));
  writeFileSync(file("preview-props.json"), '{"previewModeId":"built-id"}');
  writeFileSync(file("server-reference-manifest.json"), '{"encryptionKey":"built-key"}');
});
afterEach(() => rmSync(dist, { recursive: true }));

it("removeBuildKeys removes the secret keys that the Next.js build generated from the package", () => {
  removeBuildKeys(dist);
  expect(existsSync(file("preview-props.json"))).toBe(false);
  expect(readFileSync(file("server-reference-manifest.json"), "utf8")).toBe('{"encryptionKey":""}');
});

it("removeBuildKeys fails if the build put a key in an unexpected file", () => {
  writeFileSync(file("chunk.js"), 'const id = "built-id";');
  expect(() => removeBuildKeys(dist)).toThrow("chunk.js contains a key");
});

it("installOwnKeys generates new secret keys for Next.js at each start", () => {
  const program = `
    import { installOwnKeys } from "./apps/web/serve/own-keys.mjs";
    import { loadManifest } from "next/dist/server/load-manifest.external.js";
    installOwnKeys(${JSON.stringify(dist)});
    const preview = loadManifest(${JSON.stringify(file("preview-props.json"))});
    console.log([...Object.values(preview), process.env.NEXT_SERVER_ACTIONS_ENCRYPTION_KEY].join(" "));`;
  const start = () =>
    execFileSync(process.execPath, ["--input-type=module", "-e", program], {
      cwd: ROOT,
      encoding: "utf8",
    })
      .trim()
      .split(" ");
  expect(new Set([...start(), ...start()]).size).toBe(8);
}, 60_000);
