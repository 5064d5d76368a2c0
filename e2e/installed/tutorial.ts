import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, renameSync } from "node:fs";
import path from "node:path";
import { type Browser, expect, test } from "@playwright/test";
import { ADMIN } from "../fixtures/people.ts";
import { currentTestStack, ROOT } from "../fixtures/test-stack.ts";
import { accountPages } from "../pages/account-pages.ts";
import { asyncapiPage } from "../pages/asyncapi-page.ts";
import { instancePage } from "../pages/instance-page.ts";
import { letterPage } from "../pages/letter-page.ts";
import { lettersPage } from "../pages/letters-page.ts";
import { shell } from "../pages/shell.ts";
import { subjectPage } from "../pages/subject-page.ts";
import type { Folder, Running } from "./folder.ts";

const REASON = "we accept pounds now";
const SAGA = "sagas/booking.ts";
const SEND_BLOCK = 'js title="send.mjs"';

/** Put the tarball into a folder, where the tutorial expects it. The checkout is packed once per test run. */
export async function packInto(folder: Folder): Promise<void> {
  const packed = path.join(currentTestStack().dataDir, "packed");
  mkdirSync(packed, { recursive: true });
  if (readdirSync(packed).length === 0)
    await folder.run(`npm pack --loglevel=warn --pack-destination "${packed}"`, ROOT);
  cpSync(packed, folder.dir, { recursive: true });
}

/** What `npm install` writes into a folder. */
const INSTALLATION = ["node_modules", "package.json", "package-lock.json"];
const keptInstallation = (): string => path.join(currentTestStack().dataDir, "installed");

/** Move a folder's installed packages aside for {@link takeInstallation}, unless its install did not finish. */
export function keepInstallation(folder: Folder): void {
  if (!existsSync(path.join(folder.dir, ".installed"))) return;
  mkdirSync(keptInstallation(), { recursive: true });
  moveInstallation(folder.dir, keptInstallation());
}

/** Move the packages that an earlier spec kept into a folder, if there are any. Installing them is a spec's largest cost. */
export function takeInstallation(folder: Folder): void {
  if (existsSync(path.join(keptInstallation(), "node_modules")))
    moveInstallation(keptInstallation(), folder.dir);
}

function moveInstallation(from: string, to: string): void {
  for (const name of INSTALLATION) renameSync(path.join(from, name), path.join(to, name));
}

/**
 * Follow docs/tutorial.md: run its code blocks in order, and do in a browser what its text says.
 *
 * @param adapt - rewrites the tutorial's commands for a different installation method
 * @returns `sagascope dev`, still running
 */
export async function followTutorial(
  folder: Folder,
  browser: Browser,
  adapt: (script: string) => string = (script) => script,
): Promise<Running> {
  const blocks = readBlocks();
  const next = (kind = "sh") => {
    const { info, body = "" } = blocks.shift() ?? {};
    expect(info).toBe(kind);
    return adapt(body);
  };

  await test.step("install the package and run 'sagascope init'", () => folder.run(next()));
  folder.write(".installed", "");
  expect(next(`ts title="${SAGA}"`)).toBe(folder.read(SAGA));
  expect(await folder.run(next())).toContain("pass 3");
  const dev = folder.start(next());
  const page = await signUp(browser, dev);
  const [frame, instance, letter, asyncapi] = [
    shell(page),
    instancePage(page),
    letterPage(page),
    asyncapiPage(page),
  ];
  const applyDiff = () => {
    const diff = next(`diff title="${SAGA}"`);
    const without = (lines: RegExp) => diff.replaceAll(lines, "").replaceAll(/^./gm, "");
    folder.edit(SAGA, without(/^\+.*\n/gm), without(/^-.*\n/gm));
  };
  const editSaga = async () => {
    applyDiff();
    await dev.waitFor(/reloaded after a change to sagas.booking\.ts/);
  };

  // The reader's terminal keeps its token, but each block here runs in a new shell.
  const withToken = (script: string) => `export TOKEN=$(cat .token)\n${script}`;

  await test.step("start a booking with the client and find the instance", async () => {
    folder.write("book.ts", next('ts title="book.ts"'));
    expect(await folder.run(`${next()}echo "$TOKEN" > .token`)).toBe("180 EUR");
    await expect(async () => {
      await page.keyboard.press("Escape");
      await page.keyboard.press("/");
      await frame.paletteBox.fill("booking 1", { timeout: 2_000 });
      await expect(frame.paletteOptions.first()).toContainText("completed", { timeout: 5_000 });
    }).toPass({ timeout: 60_000 });
    await page.keyboard.press("Enter");
    await expect(instance.title).toHaveText("booking-1");
    await expect(subjectPage(page).diagnosis).toContainText("completed");
    await instance.view("Statechart").click();
    await expect(instance.state("completed")).toHaveAttribute("data-mark", "done");
  });

  await test.step("add a step, and watch it fail and compensate", async () => {
    await editSaga();
    expect(await folder.run(withToken(next()))).toContain("the lock is broken");
    await dev.waitFor(/refunded \S*booking-13.+released room 13/s);
    expect(await folder.run(next())).toMatch(/^compensated: .*issueCode.*the lock is broken/);
  });

  await test.step("send an event, fix the cause of its dead letter, dry-run and replay it", async () => {
    folder.write("send.mjs", next(SEND_BLOCK));
    expect(await folder.run(withToken(next()))).toBe("booking-2 202");
    await frame.place("Dead letters").click();
    await lettersPage(page).link("booking-2").click();
    await expect(letter.wrong).toContainText("currency");
    await expect(letter.verdict).toContainText("Would fail again");
    await editSaga();
    await letter.runAgain();
    await expect(letter.verdict).toContainText("Would be processed");
    await letter.reason.fill(REASON);
    await letter.replay.click();
    await expect(letter.resolved).toBeVisible();
    await instance.openStatechart("booking", "booking-2");
    await expect(instance.state("completed")).toHaveAttribute("data-mark", "done");
    expect(await folder.run(next())).toMatch(new RegExp(`completed.*${REASON}`, "s"));
  });

  const charging = /charging booking\/booking-4\/[a-z]{10}\/charge\/1\n/;
  await test.step("crash the worker during a charge, and start a new one", async () => {
    await editSaga();
    expect(await folder.run(withToken(next()))).toBe("booking-4 202");
    await dev.waitFor(charging);
    await dev.waitFor(/the worker exited/);
    applyDiff();
  });

  // These two steps run while the dead worker's lease expires.
  await test.step("open the AsyncAPI page and the official viewer", async () => {
    await frame.place("AsyncAPI").click();
    await asyncapi.machine("booking").click();
    await expect(asyncapi.operation("xsm.booking.sagascope.start")).toBeVisible();
    await expect(asyncapi.valid).toBeVisible();
    await asyncapi.openViewer("machine", "booking");
    await expect(asyncapi.viewer).toContainText("xsm.booking.sagascope.start");
  });
  await test.step("import an AsyncAPI 2 document, to check that the package includes the version converter", async () => {
    const channels = "channels: { keys: { subscribe: { message: { name: key.issued } } } }";
    await asyncapi.import(
      `asyncapi: 2.6.0\ninfo: { title: Keys, version: "1" }\n${channels}\n`,
      "keys",
    );
    await expect(asyncapi.title).toHaveText("Keys");
  });

  await test.step("the new worker repeats the charge with its key, and completes the booking", async () => {
    await dev.waitFor(charging);
    const diagnose = next();
    await expect(async () => {
      expect(await folder.run(diagnose)).toMatch(/^completed/);
    }).toPass({ timeout: 60_000 });
  });

  await page.close();
  expect(blocks).toEqual([]);
  expect(await folder.run("find node_modules -newer .installed"), "written into node_modules").toBe(
    "",
  );
  return dev;
}

/**
 * Do only the tutorial's setup: install unless the folder has its packages, init, save `send.mjs`, start `sagascope dev` and create the admin.
 *
 * @returns `sagascope dev`, still running
 */
export async function startTutorialProject(folder: Folder, browser: Browser): Promise<Running> {
  const blocks = readBlocks();
  const setup = blocks[0]?.body ?? "";
  const isInstalled = existsSync(path.join(folder.dir, "node_modules"));
  await folder.run(isInstalled ? setup.replace(/^npm install .*/, "") : setup);
  folder.write("send.mjs", blocks.find(({ info }) => info === SEND_BLOCK)?.body ?? "");
  const dev = folder.start("npx sagascope dev");
  await (await signUp(browser, dev)).close();
  return dev;
}

function readBlocks() {
  const text = readFileSync(path.join(ROOT, "docs/tutorial.md"), "utf8");
  return [...text.matchAll(/^```(.+)\n([\s\S]+?)^```/gm)].map(([, info, body]) => ({ info, body }));
}

/** Open the one-time link that a command prints, and create the first admin. */
export async function signUp(browser: Browser, server: Running) {
  const link = (await server.waitFor(/http:\S+welcome\?token=\S+\n/)).trim();
  const page = await browser.newPage({ baseURL: new URL(link).origin, storageState: undefined });
  await page.goto(link);
  await accountPages(page).createAdmin(ADMIN);
  await expect(shell(page).person).toContainText(ADMIN.name);
  return page;
}
