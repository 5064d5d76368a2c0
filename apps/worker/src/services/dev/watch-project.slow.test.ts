import {
  appendFileSync,
  mkdirSync,
  mkdtempSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import os from "node:os";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { watchProject } from "./watch-project.ts";

async function watchApp(linked: Readonly<Record<string, string>>) {
  const root = realpathSync(mkdtempSync(path.join(os.tmpdir(), "sagascope-watch-")));
  const files = {
    "app/sagascope.config.ts":
      'import "sagascope"; import "billing"; import "installed"; import "missing";',
    "app/node_modules/installed/index.js": "",
    ...linked,
  };
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(root, name)), { recursive: true });
    writeFileSync(path.join(root, name), text);
  }
  const folder = path.join(root, "app");
  symlinkSync(path.join(root, "billing"), path.join(folder, "node_modules/billing"));
  const changed = new Set<unknown>();
  const watcher = await watchProject(
    {
      folder,
      project: path.join(folder, "sagascope.config.ts"),
      dataDir: path.join(folder, ".sagascope"),
      envFiles: [".env.local", ".env"],
    },
    {
      onChange: (file) => changed.add(path.relative(root, file)),
      onError: (error) => changed.add(error),
    },
  );
  onTestFinished(async () => {
    await watcher.close();
    rmSync(root, { recursive: true });
  });
  await watcher.followImports();
  return { root, changed, watcher };
}

it("watchProject watches the imports of a linked workspace package, but not installed packages", async () => {
  const { root, changed } = await watchApp({
    "billing/package.json": '{ "exports": "./index.ts" }',
    "billing/index.ts": 'import "./prices.js";',
    "billing/prices.ts": "",
  });
  const edit = () => {
    for (const name of ["app/node_modules/installed/index.js", "billing/prices.ts"])
      appendFileSync(path.join(root, name), "\n");
    return [...changed];
  };
  await expect.poll(edit, { timeout: 20_000 }).toEqual(["billing/prices.ts"]);
});

it("watchProject keeps watching a linked package after its build output is deleted and recreated", async () => {
  const { root, changed, watcher } = await watchApp({
    "billing/package.json": '{ "exports": "./dist/index.js" }',
    "billing/dist/index.js": "",
  });
  const expectReported = async (name: string, change: (file: string) => void) => {
    changed.clear();
    const attempt = () => changed.has(name) || void change(path.join(root, name));
    await expect.poll(attempt, { timeout: 20_000 }).toBe(true);
    await watcher.followImports();
  };
  const write = (file: string) => appendFileSync(file, 'import "./late.js";');
  const dist = path.join(root, "billing/dist");
  await expectReported("billing/dist/index.js", write);
  for (let build = 0; build < 2; build += 1) {
    await expectReported("billing/dist/index.js", () =>
      rmSync(dist, { recursive: true, force: true }),
    );
    mkdirSync(dist);
    await expectReported("billing/dist/index.js", write);
    await expectReported("billing/dist/index.js", write);
  }
  await expectReported("billing/dist/late.js", write);
});
