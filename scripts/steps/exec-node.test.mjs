import { spawnSync } from "node:child_process";
import { expect, it } from "vitest";
import { readManifest } from "../package/manifest.mjs";
import { ROOT } from "./paths.mjs";

it("the start script passes on its arguments, and replaces a POSIX shell so that it receives npm's signals", () => {
  const probe = '-p "JSON.stringify([process.pid, process.argv[1]])"';
  const script = readManifest(".").scripts.start.replaceAll("scripts/start.mjs", probe);
  const shell = spawnSync(`${script} "a b"`, { cwd: ROOT, shell: true });
  const pid = process.platform === "win32" ? expect.any(Number) : shell.pid;
  expect(JSON.parse(shell.stdout)).toEqual([pid, "a b"]);
});
