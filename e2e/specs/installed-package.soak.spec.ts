import { pathToFileURL } from "node:url";
import { expect, test } from "@playwright/test";
import { skipReason } from "../../packages/core/src/testing/fixtures/skip-reason.ts";
import { ROOT } from "../fixtures/test-stack.ts";
import { installCore } from "../installed/core-package.ts";
import { runComposeFile } from "../installed/deployment.ts";
import {
  createFolder,
  type Folder,
  freePort,
  NEWER_NODE,
  ON_NEWER_NODE,
} from "../installed/folder.ts";
import { buildImage, canBuildImage } from "../installed/image.ts";
import { checkEntryPoints } from "../installed/library.ts";
import { checkBrokenEdits, checkProjectEnvironment } from "../installed/reloading.ts";
import { followTutorial, packInto, startTutorialProject } from "../installed/tutorial.ts";

const NO_NEWER_NODE = skipReason(!NEWER_NODE, "SAGASCOPE_TEST_NODE_BIN");
const lacksImageTools = !NEWER_NODE || !canBuildImage();
const NO_IMAGE_TOOLS = skipReason(
  lacksImageTools,
  "root, buildah, debootstrap and SAGASCOPE_TEST_NODE_BIN",
);

test.describe("other ways to install the product", () => {
  test.describe.configure({ timeout: 1_200_000 });
  const folders: Folder[] = [];

  async function emptyFolder(variables = {}): Promise<Folder> {
    const folder = createFolder({ PORT: await freePort(), ...variables });
    folders.push(folder);
    return folder;
  }

  async function folderWithTarball(variables = {}): Promise<Folder> {
    const folder = await emptyFolder(variables);
    await packInto(folder);
    return folder;
  }

  test.afterEach(async () => {
    for (const folder of folders.splice(0)) await folder.remove();
  });

  test("the tutorial works when the package is installed from a git URL of the latest commit", async ({
    browser,
  }) => {
    const url = `git+${pathToFileURL(ROOT)}`;
    await followTutorial(await emptyFolder(), browser, (script) => script.replace(/\S+\.tgz/, url));
  });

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

  for (const type of ["commonjs", "module"]) {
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

  test(`the Dockerfile builds an image without secrets, in which the compose file's services run as a non-root user${NO_IMAGE_TOOLS}`, async ({
    browser,
  }) => {
    test.skip(lacksImageTools);
    const folder = await folderWithTarball();
    await startTutorialProject(folder, browser);
    await folder.run("npx sagascope init --docker");
    const secret = "# a planted secret";
    for (const file of [".env", ".env.production", ".npmrc", ".sagascope/keys", ".git/secret"])
      for (const parent of [".", "apps/api"]) folder.write(`${parent}/${file}`, secret);
    folder.write("apps/api/ordinary.txt", secret); // shows that the search finds what was copied
    await folder.run("chmod -R go= apps sagas sagascope.config.ts package.json");

    const inImage = await buildImage(folder, await emptyFolder(), NEWER_NODE);

    expect(await folder.run(inImage("id -u"))).toBe("1000");
    expect(await folder.run(inImage("find . ! -type l ! -readable -o -writable"))).toBe("");
    expect(await folder.run(inImage(`grep -rlF '${secret}' .`))).toBe("./apps/api/ordinary.txt");
    await runComposeFile(folder, browser, inImage);
  });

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
});
