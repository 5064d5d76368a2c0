import { test } from "@playwright/test";
import { checkEntryPoints } from "../installed/library.ts";
import { useOwnFolders } from "../installed/own-folders.ts";
import { checkBrokenEdits, checkProjectEnvironment } from "../installed/reloading.ts";
import { followTutorial } from "../installed/tutorial.ts";

const { emptyFolder, folderWithTarball } = useOwnFolders();

test("the tutorial works with pnpm, in an ESM package", async ({ browser }) => {
  const tools = await emptyFolder();
  await tools.run("npm install pnpm@10");
  const pnpm = `"${tools.dir}/node_modules/.bin/pnpm"`;
  const folder = await folderWithTarball();
  folder.write("package.json", '{ "type": "module" }');
  const dev = await followTutorial(folder, browser, (script) =>
    script.replace("npm install", `${pnpm} add @types/node`).replaceAll("npx", `${pnpm} exec`),
  );
  await checkEntryPoints(folder, ["sagascope", "sagascope/testing"]);
  await checkBrokenEdits(folder, dev);
  await checkProjectEnvironment(folder, dev);
});
