import { copyFileSync } from "node:fs";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { expect, test } from "@playwright/test";
import { ROOT } from "../fixtures/test-stack.ts";
import { buildImage, runComposeFile } from "../installed/deployment.ts";
import { createFolder, type Folder, freePort } from "../installed/folder.ts";
import { checkEntryPoints } from "../installed/library.ts";
import { checkBrokenEdits, checkProjectEnvironment } from "../installed/reloading.ts";
import { followTutorial, packInto } from "../installed/tutorial.ts";

/** The `bin` folder of another Node version. */
const OTHER_NODE = process.env.SAGASCOPE_TEST_NODE_BIN;
const NO_OTHER_NODE = OTHER_NODE ? "" : " (skipped: SAGASCOPE_TEST_NODE_BIN is not set)";

test.describe("other ways to install the product", () => {
  test.describe.configure({ timeout: 1_200_000 });
  const folders: Folder[] = [];
  let packed: Folder;
  let tarball: string | undefined;

  async function emptyFolder(variables = {}): Promise<Folder> {
    const folder = createFolder({ PORT: await freePort(), ...variables });
    folders.push(folder);
    return folder;
  }

  async function folderWithTarball(variables = {}): Promise<Folder> {
    const folder = await emptyFolder(variables);
    tarball ??= (await packInto(packed)).split("\n").at(-1) ?? "";
    copyFileSync(path.join(packed.dir, tarball), path.join(folder.dir, tarball));
    return folder;
  }

  test.beforeAll(() => {
    packed = createFolder();
  });
  test.afterEach(async () => {
    for (const folder of folders.splice(0)) await folder.remove();
  });
  test.afterAll(() => packed.remove());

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
    test(`the tutorial works on another Node version, in a ${type} package${NO_OTHER_NODE}`, async ({
      browser,
    }) => {
      test.skip(!OTHER_NODE);
      const folder = await folderWithTarball({ PATH: `${OTHER_NODE}:/usr/bin:/bin` });
      folder.write("package.json", JSON.stringify({ type }));
      const dev = await followTutorial(folder, browser);
      await checkBrokenEdits(folder, dev);
      await checkProjectEnvironment(folder, dev);
    });
  }

  test("the Dockerfile's build steps produce a folder from which the compose file's services run as a non-root user", async ({
    browser,
  }) => {
    const folder = await folderWithTarball();
    await followTutorial(folder, browser);
    await folder.run("npx sagascope init --docker");
    await runComposeFile(folder, await buildImage(folder, await emptyFolder()), browser);
  });

  test("@sagascope/core installs as a compiled library without the console", async () => {
    const folder = await emptyFolder();
    await folder.run(`npm run pack:core "${folder.dir}"`, ROOT);
    await folder.run("npm install ./sagascope-core-*.tgz");
    expect(await folder.run("ls node_modules")).not.toMatch(/embedded-postgres|esbuild|next/);
    const { exports } = JSON.parse(folder.read("node_modules/@sagascope/core/package.json"));
    const names = Object.keys(exports).map((key) => `@sagascope/core${key.slice(1)}`);
    folder.write("tsconfig.json", '{ "compilerOptions": { "types": ["node"] } }');
    await checkEntryPoints(
      folder,
      names.filter((name) => !name.endsWith("/testing")),
    );

    await folder.run("npm install vitest@4");
    folder.write(
      "contract.test.mjs",
      `import { makeMemoryOutbox, outboxStorageContract } from "@sagascope/core/testing";
       outboxStorageContract({ makeStorage: makeMemoryOutbox });`,
    );
    expect(await folder.run("NO_COLOR=1 npx vitest run")).toMatch(/Tests +\d+ passed/);
  });
});
