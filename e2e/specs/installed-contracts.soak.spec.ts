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
    `import { outboxStorageContract } from "@sagascope/core/core/testing";
     import { createMemoryOutbox, manualClock } from "@sagascope/core/testing";
     outboxStorageContract({
       async makeStorage() {
         const clock = manualClock();
         const outbox = createMemoryOutbox({ clock });
         return {
           storage: () => outbox.storage,
           add: async (...messages) => outbox.add(messages),
           async look(id) {
             const letter = outbox.letters().find(({ message }) => message.id === id);
             const row = letter?.message ?? outbox.rows().find((one) => one.id === id);
             return row && {
               attempts: row.attempts,
               deliveries: row.deliveries,
               lastError: row.lastError ?? null,
               state: letter ? "dead" : row.status,
               waitsForMs: row.availableAtMs - clock.now().getTime(),
             };
           },
           passTime: async (ms) => clock.advance(ms),
           close: async () => {},
         };
       },
     });`,
  );
  expect(await folder.run("NO_COLOR=1 npx vitest run")).toMatch(/Tests +\d+ passed/);
});
