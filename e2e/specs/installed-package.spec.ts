import { expect, test } from "@playwright/test";
import { ROOT } from "../fixtures/house.ts";
import { runComposeFile } from "../installed/deployment.ts";
import { createFolder, type Folder, freePort, type Running } from "../installed/folder.ts";
import { checkEntryPoints } from "../installed/library.ts";
import { checkBrokenEdits, checkProjectEnvironment } from "../installed/reloading.ts";
import { followTutorial, packInto } from "../installed/tutorial.ts";
import { checkXStateMachine } from "../installed/xstate.ts";

test.describe("the packed product, installed outside the checkout without install scripts", () => {
  test.describe.configure({ mode: "serial", timeout: 600_000 });
  let folder: Folder;
  let dev: Running;
  let port: string;

  test.beforeAll(async () => {
    port = await freePort();
    folder = createFolder({ PORT: port });
    folder.write(".npmrc", "ignore-scripts=true\n");
  });
  test.afterAll(() => folder.remove());

  test("runs the tutorial, from an empty folder to a replayed dead letter", async ({ browser }) => {
    await test.step("pack", () => packInto(folder));
    dev = await followTutorial(folder, browser);
  });

  test("holds no local path or native code, and installs no broker client or test runner", async () => {
    const paths = ["apps", "packages", "node_modules"]
      .map((name) => `-e "${ROOT}/${name}"`)
      .join(" ");
    expect(await folder.run(`grep -rlF ${paths} node_modules/sagascope || test $? = 1`)).toBe("");
    expect(await folder.run("find node_modules/sagascope -name '*.node'")).toBe("");
    expect(await folder.run("ls node_modules")).not.toMatch(
      /redis|nats|amqp|confluent|aws|vitest|next/,
    );
  });

  test("works from ESM and CommonJS, and passes a strict tsc", async () => {
    const subpaths = ["", "/brokers", "/outbox", "/postgres", "/testing", "/core"];
    await checkEntryPoints(
      folder,
      subpaths.map((subpath) => `sagascope${subpath}`),
    );
  });

  test("reports a broken edit and keeps the last good version running", () =>
    checkBrokenEdits(folder, dev));

  test("runs an XState machine through the HTTP API, and shows its child and its hold", ({
    browser,
  }) => checkXStateMachine(folder, browser, `http://localhost:${port}`));

  test("runs the project in its folder, with its .env and tsconfig paths", () =>
    checkProjectEnvironment(folder, dev));

  test("runs the production compose file's migration, console and two workers", async ({
    browser,
  }) => {
    await folder.run("node_modules/.bin/sagascope init --docker");
    await runComposeFile(folder, { cwd: folder.dir }, browser);
  });
});
