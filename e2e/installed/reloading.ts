import { expect } from "@playwright/test";
import type { Folder, Running } from "./folder.ts";

const SAGA = "sagas/booking.ts";

/** Check that `dev` reports broken edits, and that an event waits until the project is fixed. */
export async function checkBrokenEdits(folder: Folder, dev: Running): Promise<void> {
  const good = folder.read(SAGA);
  for (const [broken, cause] of [
    [`const = 1;\n${good}`, /booking\.ts:1:6: ERROR: Expected identifier/],
    [`throw new Error("no API key");\n${good}`, /no API key \(at .+booking\.ts:1:7\)/],
    [
      good.replace(".machine()", '.step("refund", { invoke: "chargeCart" }).machine()'),
      /cannot load project.+chargeCart/,
    ],
  ] as const) {
    folder.write(SAGA, broken);
    await dev.waitFor(cause);
    await dev.waitFor(
      /reload failed after a change to sagas.booking\.ts; no worker runs until you fix the error/,
    );
  }
  await folder.run("TOKEN=$(cat .sagascope/ingest.token) node send.mjs booking-3 GBP");
  folder.write(SAGA, good);
  await dev.waitFor(/reloaded/);
  await expect(async () => {
    expect(
      await folder.run("node_modules/.bin/sagascope instances show booking booking-3"),
    ).toContain("completed");
  }).toPass({ timeout: 60_000 });
}

/** Check that the project's code sees its folder, `.env` and tsconfig paths, and one engine under both package names. */
export async function checkProjectEnvironment(folder: Folder, dev: Running): Promise<void> {
  const probe = `
    import { readFileSync } from "node:fs";
    import { SagascopeError as FromCore } from "@sagascope/core/errors";
    import { SagascopeError } from "sagascope";
    console.log([process.env.HOTEL, readFileSync("city.txt"), FromCore === SagascopeError].join("|"));`;
  folder.write(".generated/probe.ts", probe); // watched only because it is imported
  folder.write("city.txt", "Vienna");
  folder.write(".env", "HOTEL=Grand Hotel\r\nSTARS=5\r\n");
  folder.edit(
    "tsconfig.json",
    '"strict"',
    '"paths": { "@app/*": ["./.generated/*"] }, // aliases\n"strict"',
  );
  folder.edit(SAGA, "import ", 'import "@app/probe";\nimport ');
  await dev.waitFor(/Grand Hotel\|Vienna\|true.+reloaded/s);
  folder.edit(".generated/probe.ts", '"|"', '"+"');
  await dev.waitFor(/Grand Hotel\+Vienna.+reloaded/s);
  folder.edit(".env", "Grand", "Small");
  await dev.waitFor(/Small Hotel.+reloaded after a change to \.env/s);
  folder.write(".env.local", "HOTEL=Own Hotel\n");
  await dev.waitFor(/Own Hotel.+reloaded after a change to \.env\.local/s);
}
