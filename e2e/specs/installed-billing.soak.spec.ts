import { test } from "@playwright/test";
import { skipReason } from "../../packages/core/src/testing/fixtures/skip-reason.ts";
import { checkBillingExample, isPythonMissing } from "../installed/billing.ts";
import { useOwnFolders } from "../installed/own-folders.ts";
import { startTutorialProject } from "../installed/tutorial.ts";

const lacksPython = isPythonMissing();
const { folderWithTarball } = useOwnFolders();

test(`the npm package runs the billing example: Next.js, Drizzle, a schedule, a live progress page and a Python service${skipReason(lacksPython, "python3")}`, async ({
  browser,
}) => {
  test.skip(lacksPython);
  const folder = await folderWithTarball();
  folder.write(".npmrc", "ignore-scripts=true\n");
  await startTutorialProject(folder, browser);
  await checkBillingExample(folder, browser);
});
