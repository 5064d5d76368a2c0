import { expect, test } from "@playwright/test";
import { skipReason } from "../../packages/core/src/testing/fixtures/skip-reason.ts";
import { ROOT } from "../fixtures/test-stack.ts";
import {
  createFolder,
  type Folder,
  freePort,
  NEWER_NODE,
  ON_NEWER_NODE,
  type Running,
} from "../installed/folder.ts";
import { checkBrokenEdits } from "../installed/reloading.ts";
import { followTutorial, keepInstallation, packInto } from "../installed/tutorial.ts";

test.describe("the npm package, installed outside the repository without install scripts", () => {
  test.describe.configure({ mode: "serial", timeout: 600_000 });
  let folder: Folder;
  let dev: Running;
  let port: string;

  test.beforeAll(async () => {
    test.setTimeout(600_000); // packing builds the console
    port = await freePort();
    folder = createFolder({ PORT: port });
    folder.write(".npmrc", "ignore-scripts=true\n");
    await packInto(folder);
  });
  test.afterAll(async () => {
    await folder.stop();
    keepInstallation(folder);
    await folder.remove();
  });

  test("runs the tutorial, from an empty folder to a compensated booking", async ({ browser }) => {
    dev = await followTutorial(folder, browser);
  });

  test("contains no paths from the build machine and no native code, and installs no broker client or test runner", async () => {
    const paths = ["apps", "packages", "node_modules"]
      .map((name) => `-e "${ROOT}/${name}"`)
      .join(" ");
    expect(await folder.run(`grep -rlF ${paths} node_modules/sagascope || test $? = 1`)).toBe("");
    expect(await folder.run("find node_modules/sagascope -name '*.node'")).toBe("");
    expect(await folder.run("ls node_modules")).not.toMatch(
      /redis|nats|amqp|confluent|aws|vitest|next/,
    );
  });

  test("reports a broken edit to the project under 'sagascope dev', and processes waiting events once it is fixed", () =>
    checkBrokenEdits(folder, dev));

  // The soak installs the package again, and follows the whole tutorial on that version.
  test(`runs the tutorial's saga, the console and the CLI on Node 24 or newer${skipReason(!NEWER_NODE, "SAGASCOPE_TEST_NODE_BIN")}`, async ({
    browser,
  }) => {
    test.skip(!NEWER_NODE);
    const run = (script: string) => folder.run(`export PATH="${ON_NEWER_NODE.PATH}"\n${script}`);
    const version = await run("node --print process.versions.node");
    expect(Number.parseInt(version, 10)).toBeGreaterThanOrEqual(24);
    await dev.stop();
    folder.start("npx sagascope dev", { env: ON_NEWER_NODE });

    await expect(async () => {
      const send = "TOKEN=$(cat .sagascope/ingest.token) node send.mjs booking-24 EUR";
      expect(await run(send)).toBe("booking-24 202");
    }).toPass({ timeout: 120_000 });
    await expect(async () => {
      expect(await run("npx sagascope instances show booking booking-24")).toContain("completed");
    }).toPass({ timeout: 120_000 });
    const page = await browser.newPage({ storageState: undefined });
    await page.goto(`http://localhost:${port}/sign-in`);
    await expect(page.getByLabel("Password")).toBeVisible();
    await page.close();
  });
});
