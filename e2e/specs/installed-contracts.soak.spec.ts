import { expect, test } from "@playwright/test";
import { installCore } from "../installed/core-package.ts";
import { useOwnFolders } from "../installed/own-folders.ts";

const { emptyFolder } = useOwnFolders();

test("the contract suites of @sagascope/core run under Vitest", async () => {
  const folder = await emptyFolder();
  await installCore(folder);
  await folder.run("npm install vitest@4");
  folder.write(
    "contract.test.mjs",
    `import { makeMemoryOutbox, outboxStorageContract } from "@sagascope/core/testing";
     outboxStorageContract({ makeStorage: makeMemoryOutbox });`,
  );
  expect(await folder.run("NO_COLOR=1 npx vitest run")).toMatch(/Tests +\d+ passed/);
});
