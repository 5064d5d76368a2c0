import { pathToFileURL } from "node:url";
import { test } from "@playwright/test";
import { ROOT } from "../fixtures/test-stack.ts";
import { useOwnFolders } from "../installed/own-folders.ts";
import { followTutorial } from "../installed/tutorial.ts";

const { emptyFolder } = useOwnFolders();

test("the tutorial works when the package is installed from a git URL of the latest commit", async ({
  browser,
}) => {
  const url = `git+${pathToFileURL(ROOT)}`;
  await followTutorial(await emptyFolder(), browser, (script) => script.replace(/\S+\.tgz/, url));
});
