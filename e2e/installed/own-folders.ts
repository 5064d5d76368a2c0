import { test } from "@playwright/test";
import { createFolder, type Folder, freePort } from "./folder.ts";
import { packInto } from "./tutorial.ts";

/** Set up a spec whose tests each install the product in folders of their own, which are removed after the test. */
export function useOwnFolders() {
  test.describe.configure({ timeout: 1_200_000 });
  const folders: Folder[] = [];
  test.afterEach(async () => {
    for (const folder of folders.splice(0)) await folder.remove();
  });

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

  return { emptyFolder, folderWithTarball };
}
