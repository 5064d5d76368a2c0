import { expect, test } from "@playwright/test";
import { ROOT } from "../fixtures/test-stack.ts";
import { createFolder, type Folder, freePort, type Running } from "../installed/folder.ts";
import { checkBrokenEdits } from "../installed/reloading.ts";
import { followTutorial, packInto } from "../installed/tutorial.ts";

test.describe("the npm package, installed outside the repository without install scripts", () => {
  test.describe.configure({ mode: "serial", timeout: 600_000 });
  let folder: Folder;
  let dev: Running;

  test.beforeAll(async () => {
    folder = createFolder({ PORT: await freePort() });
    folder.write(".npmrc", "ignore-scripts=true\n");
  });
  test.afterAll(() => folder.remove());

  test("runs the tutorial, from an empty folder to a replayed dead letter", async ({ browser }) => {
    await test.step("build the tarball with 'npm pack'", () => packInto(folder));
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

  test("reports a broken edit to the project under 'sagascope dev', and keeps the last working version running", () =>
    checkBrokenEdits(folder, dev));
});
