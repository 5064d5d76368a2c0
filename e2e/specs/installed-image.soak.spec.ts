import { expect, test } from "@playwright/test";
import { skipReason } from "../../packages/core/src/testing/fixtures/skip-reason.ts";
import { runComposeFile } from "../installed/deployment.ts";
import { NEWER_NODE } from "../installed/folder.ts";
import { buildImage, canBuildImage } from "../installed/image.ts";
import { useOwnFolders } from "../installed/own-folders.ts";
import { startTutorialProject } from "../installed/tutorial.ts";

const lacksImageTools = !NEWER_NODE || !canBuildImage();
const NO_IMAGE_TOOLS = skipReason(
  lacksImageTools,
  "root, buildah, debootstrap and SAGASCOPE_TEST_NODE_BIN",
);
const { emptyFolder, folderWithTarball } = useOwnFolders();

test(`the Dockerfile builds an image without secrets, in which the compose file's services run as a non-root user${NO_IMAGE_TOOLS}`, async ({
  browser,
}) => {
  test.skip(lacksImageTools);
  const folder = await folderWithTarball();
  await startTutorialProject(folder, browser);
  await folder.run("npx sagascope init --docker");
  const secret = "# a planted secret";
  for (const file of [
    ".env",
    ".env.production",
    ".npmrc",
    ".sagascope/keys",
    ".git/secret",
    "tls.pem",
    "tls.key",
  ])
    for (const parent of [".", "apps/api"]) folder.write(`${parent}/${file}`, secret);
  folder.write("apps/api/ordinary.txt", secret); // shows that the search finds what was copied
  await folder.run("chmod -R go= apps sagas sagascope.config.ts package.json");

  const inImage = await buildImage(folder, await emptyFolder(), NEWER_NODE);

  expect(await folder.run(inImage("id -u"))).toBe("1000");
  expect(await folder.run(inImage("find . ! -type l ! -readable -o -writable"))).toBe("");
  expect(await folder.run(inImage(`grep -rlF '${secret}' .`))).toBe("./apps/api/ordinary.txt");
  await runComposeFile(folder, browser, inImage);
});
