// Follows the Next.js section of docs/how-to/use-in-an-application.md, in a new application in a pnpm workspace.
import { readFileSync } from "node:fs";
import path from "node:path";
import { expect, test } from "@playwright/test";
import pg from "pg";
import { currentTestStack, ROOT } from "../fixtures/test-stack.ts";
import { createDatabaseIn } from "../installed/deployment.ts";
import { type Folder, freePort } from "../installed/folder.ts";
import { useOwnFolders } from "../installed/own-folders.ts";

const { emptyFolder, folderWithTarball } = useOwnFolders();
const GUIDE = readFileSync(path.join(ROOT, "docs/how-to/use-in-an-application.md"), "utf8");
const APP = "apps/shop";
const SAGA = `${APP}/sagas/booking.ts`;
const PRICES = "packages/prices/index.ts";

const ORDERS = 30;
/** Source that waits until the test writes the file `go`. */
const WAIT_IN_STEP = `while (context.input.room === "slow" && !existsSync("go")) {
  console.log("still reserving");
  await new Promise((resolve) => setTimeout(resolve, 500));
}`;
const WAIT_WHILE_LOADING = `console.log("still loading");
while (!existsSync("go")) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 50);`;
const INSTRUMENTATION = `export async function register() {
  if (process.env.NEXT_RUNTIME !== "nodejs") return;
  const [{ defineProject }, { startWorker }] = await Promise.all([import("sagascope"), import("sagascope/worker")]);
  const { booking } = await import("./sagas/booking");
  await startWorker(defineProject({ name: "hotel", machines: [booking] }), { databaseUrl: process.env.DATABASE_URL });
}`;

/** The guide's code block that contains a text. */
function blockWith(text: string): string {
  const blocks = [...GUIDE.matchAll(/^```.+\n([\s\S]+?)^```/gm)].map(([, body = ""]) => body);
  const block = blocks.find((body) => body.includes(text));
  if (block === undefined) throw new Error(`the guide has no code block with '${text}'`);
  return block;
}

async function createApplication(folder: Folder, databaseUrl: string): Promise<void> {
  folder.write("package.json", '{ "private": true }');
  folder.write("pnpm-workspace.yaml", "packages: [apps/*, packages/*]\n");
  folder.write("packages/prices/package.json", '{ "name": "prices", "exports": "./index.ts" }');
  folder.write(PRICES, 'export const TAX: string = "with old tax";\n');
  // pnpm 12 ends the first command with an error, which the second fixes.
  const install = blockWith("pnpm add").replace(
    "\npnpm approve-builds",
    " || pnpm approve-builds --all",
  );
  // `--empty` needs no fonts from the internet.
  await folder.run(`mkdir apps
    pnpm dlx create-next-app@16.4.3 ${APP} --ts --app --empty --use-pnpm --skip-install --disable-git --yes
    cat ${APP}/pnpm-workspace.yaml >> pnpm-workspace.yaml
    rm ${APP}/pnpm-workspace.yaml
    mv sagascope-*.tgz ${APP}
    cd ${APP}
    ${install}
    pnpm add prices@workspace:*`);
  folder.write(`${APP}/.env.local`, `DATABASE_URL=${databaseUrl}\n`);
  folder.write(`${APP}/lib/sagas.ts`, blockWith("createClient("));
  folder.write(`${APP}/app/bookings/route.ts`, blockWith("function POST"));
  folder.edit(
    SAGA,
    "import ",
    'import { existsSync } from "node:fs";\nimport { TAX } from "prices";\nimport ',
  );
  folder.edit(
    SAGA,
    '.step("charge"',
    `.step("wait", { readOnly: true, async invoke({ context }) { ${WAIT_IN_STEP} } })\n.step("charge"`,
  );
  folder.edit(SAGA, "{ charged:", '{ tax: TAX, code: "old step", charged:');
}

test("a new Next.js application runs sagas in a pnpm workspace, and no order runs a step's old code after an edit", async () => {
  const tools = await emptyFolder();
  await tools.run("npm install pnpm@12");
  const PATH = `${tools.dir}/node_modules/.bin:${path.dirname(process.execPath)}:/usr/bin:/bin`;
  const folder = await folderWithTarball({ PATH, NEXT_TELEMETRY_DISABLED: "1" });
  const databaseUrl = await createDatabaseIn(currentTestStack().dataDir, "nextjs");
  await test.step("create the application", () => createApplication(folder, databaseUrl));

  const cwd = path.join(folder.dir, APP);
  const port = await freePort();
  const run = async (command: string, ready: RegExp, env = {}) => {
    expect(GUIDE).toContain(`\`${command}\``);
    const running = folder.start(command, { cwd, env });
    await running.waitFor(ready);
    return running;
  };
  const book = async (room = "12"): Promise<unknown> => {
    const body = JSON.stringify({ room, amount: 180, currency: "EUR" });
    const response = await fetch(`http://localhost:${port}/bookings`, { method: "POST", body });
    return response.ok ? ((await response.json()) as { charge: unknown }).charge : response.status;
  };
  // Enough orders to reach a second worker, if an old one were left.
  const bookMany = () => Array.from({ length: ORDERS }, () => book());
  const expectCharges = async (orders: readonly Promise<unknown>[], code: string, tax: string) =>
    expect(await Promise.all(orders)).toEqual(
      orders.map(() => ({ code, tax, charged: "180 EUR" })),
    );
  const countStarts = async (): Promise<number> => {
    const pool = new pg.Pool({ connectionString: databaseUrl });
    const starts = "SELECT FROM sagascope.event WHERE type LIKE '%sagascope.start'";
    return (await pool.query(starts).finally(() => pool.end())).rows.length;
  };

  await test.step("edit a step and a workspace package while 'next dev' runs", async () => {
    await run("pnpm exec next dev", /Ready/, { PORT: port });
    const dev = await run("pnpm exec sagascope dev", /Sagascope is ready/);
    await expectCharges([book()], "old step", "with old tax");

    // One order is in an earlier step during the edit, and the others arrive before the new code has loaded.
    const slow = book("slow");
    await dev.waitFor(/still reserving/);
    folder.write(SAGA, `${folder.read(SAGA).replace("old step", "new step")}${WAIT_WHILE_LOADING}`);
    await dev.waitFor(/still loading/);
    const orders = [slow, ...bookMany()];
    await expect.poll(countStarts).toBe(1 + orders.length);
    folder.write(`${APP}/go`, "");
    await expectCharges(orders, "new step", "with old tax");

    folder.edit(PRICES, "old tax", "new tax");
    await dev.waitFor(/reloaded after a change to .*prices.index\.ts/);
    await expectCharges(bookMany(), "new step", "with new tax");
    await folder.stop();
  });

  await test.step("build it, and run it as in production", async () => {
    await folder.run("pnpm exec next build", cwd);
    await run("pnpm exec sagascope worker", /worker started/);
    await run("pnpm exec next start", /Ready/, { PORT: port });
    await expectCharges(bookMany(), "new step", "with new tax");
    await folder.stop();
  });

  await test.step("'next dev' refuses a worker that it would never reload", async () => {
    folder.write(`${APP}/instrumentation.ts`, INSTRUMENTATION);
    await run("pnpm exec next dev", /cannot run inside 'next dev'/, { PORT: port });
  });
});
