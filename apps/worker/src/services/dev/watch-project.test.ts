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

it("watches what a linked workspace package imports, and no installed package", async () => {
  const root = realpathSync(mkdtempSync(path.join(os.tmpdir(), "sagascope-watch-")));
  const files = {
    "app/sagascope.config.ts":
      'import "sagascope"; import "billing"; import "installed"; import "missing";',
    "app/node_modules/installed/index.js": "",
    "billing/package.json": '{ "exports": "./index.ts" }',
    "billing/index.ts": 'import "./prices.js";',
    "billing/prices.ts": "",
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

  const edit = () => {
    for (const name of ["app/node_modules/installed/index.js", "billing/prices.ts"])
      appendFileSync(path.join(root, name), "\n");
    return [...changed];
  };
  await expect.poll(edit, { timeout: 20_000 }).toEqual(["billing/prices.ts"]);
});
