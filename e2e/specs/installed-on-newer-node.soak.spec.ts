import { test } from "@playwright/test";
import { skipReason } from "../../packages/core/src/testing/fixtures/skip-reason.ts";
import { sized } from "../../packages/core/src/testing/fixtures/soak.ts";
import { NEWER_NODE, ON_NEWER_NODE } from "../installed/folder.ts";
import { useOwnFolders } from "../installed/own-folders.ts";
import { checkBrokenEdits, checkProjectEnvironment } from "../installed/reloading.ts";
import { followTutorial } from "../installed/tutorial.ts";

const NO_NEWER_NODE = skipReason(!NEWER_NODE, "SAGASCOPE_TEST_NODE_BIN");
const { folderWithTarball } = useOwnFolders();

for (const type of sized(["module"], ["commonjs", "module"])) {
  test(`the tutorial works on another Node version, in a ${type} package${NO_NEWER_NODE}`, async ({
    browser,
  }) => {
    test.skip(!NEWER_NODE);
    const folder = await folderWithTarball(ON_NEWER_NODE);
    folder.write("package.json", JSON.stringify({ type }));
    const dev = await followTutorial(folder, browser);
    await checkBrokenEdits(folder, dev);
    await checkProjectEnvironment(folder, dev);
  });
}
