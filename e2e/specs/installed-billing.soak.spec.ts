import { test } from "@playwright/test";
import { skipReason } from "../../packages/core/src/testing/fixtures/skip-reason.ts";
import { checkBillingExample, isPythonMissing } from "../installed/billing.ts";
import { createFolder, freePort } from "../installed/folder.ts";
import { packInto, startTutorialProject, takeInstallation } from "../installed/tutorial.ts";

const lacksPython = isPythonMissing();

test(`the npm package runs the billing example: Next.js, Drizzle, a schedule and a Python service${skipReason(lacksPython, "python3")}`, async ({
  browser,
}) => {
  test.skip(lacksPython);
  test.setTimeout(1_200_000);
  const folder = createFolder({ PORT: await freePort() });
  try {
    folder.write(".npmrc", "ignore-scripts=true\n");
    await packInto(folder);
    takeInstallation(folder);
    await startTutorialProject(folder, browser);
    await checkBillingExample(folder);
  } finally {
    await folder.remove();
  }
});
