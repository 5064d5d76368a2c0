import { type Browser, expect, test } from "@playwright/test";
import { ADMIN } from "../fixtures/people.ts";
import { accountPages } from "../pages/account-pages.ts";
import { instancePage } from "../pages/instance-page.ts";
import { settingsPages } from "../pages/settings-pages.ts";
import { shell } from "../pages/shell.ts";
import type { Folder, Running } from "./folder.ts";

const CONFIG = "sagascope.config.ts";
const IMPORTS =
  'import { fromXState } from "sagascope";\nimport { trip } from "./sagas/trip.js";\n';
/** A subject with escapes, so that the test fails if a URL is decoded twice or not at all. */
const SUBJECT = "trip 7/50%25";

const TRIP = `
import { assign, createMachine, sendTo, setup } from "xstate";

const room = createMachine({
  id: "room",
  context: { number: 12 },
  initial: "cleaning",
  states: { cleaning: { on: { CLEAN: "ready" }, after: { 3_600_000: "ready" } }, ready: { type: "final" } },
});

export const trip = setup({ actors: { room } }).createMachine({
  id: "trip",
  context: { guest: "" },
  initial: "preparing",
  states: {
    preparing: {
      meta: { defer: ["ARRIVE"] },
      invoke: { id: "room", src: "room", onDone: "expecting" },
      on: { CLEAN: { actions: sendTo("room", { type: "CLEAN" }) } },
    },
    expecting: { on: { ARRIVE: { target: "staying", actions: assign({ guest: ({ event }) => event.guest }) } } },
    staying: { type: "final" },
  },
  output: ({ context }) => ({ guest: context.guest }),
});
`;

/** Check an XState machine with a child, through the HTTP API and the console, across a deploy that drops its code. */
export async function checkXStateMachine(
  folder: Folder,
  dev: Running,
  browser: Browser,
  baseURL: string,
): Promise<void> {
  await folder.run("npm install --loglevel=warn xstate@5");
  folder.write("sagas/trip.ts", TRIP);
  folder.write(CONFIG, IMPORTS + folder.read(CONFIG));
  folder.edit(CONFIG, "machines: [", "machines: [fromXState(trip), ");

  const page = await browser.newPage({ baseURL, storageState: undefined });
  const [instance, settings] = [instancePage(page), settingsPages(page)];
  await page.goto("/");
  await accountPages(page).signIn(ADMIN);
  await expect(shell(page).person).toContainText(ADMIN.name);
  await settings.openTokens();
  const headers = { authorization: `Bearer ${await settings.newToken("trips", "client")}` };
  const at = `/api/v1/machines/trip/instances/${encodeURIComponent(SUBJECT)}`;
  const post = async (action: string, data: object) =>
    expect((await page.request.post(`${at}/${action}`, { headers, data })).status()).toBe(202);
  const arrive = () => post("events", { event: { type: "ARRIVE", guest: "g-1" } });
  // The page updates itself. Reloading it until the text appears would never end on a machine where it loads slowly.
  const untilShown = (text: string) =>
    expect(page.getByText(text)).toBeVisible({ timeout: 90_000 });

  await test.step("an event sent too early is shown as deferred, and the child machine's chart can be opened", async () => {
    await expect(() => post("start", {})).toPass({ timeout: 90_000 }); // the endpoint answers 404 until `dev` has reloaded the project
    await arrive();
    await instance.open("trip", encodeURIComponent(SUBJECT));
    await untilShown("Deferred: ARRIVE.");
    await expect(instance.title).toHaveText(SUBJECT);
    await expect(instance.timeline).toContainText("deferred in preparing");
    await page.getByRole("combobox", { name: "Chart" }).selectOption({ label: "room: cleaning" });
    await expect(instance.tokens).toHaveAttribute("data-state", "cleaning");
  });

  await test.step("editing a chart with inline code puts the instance on hold until the edit is reverted", async () => {
    folder.edit("sagas/trip.ts", "expecting: { on: {", 'expecting: { on: { LEAVE: "staying",');
    await dev.waitFor(/instances are held/);
    await arrive();
    await untilShown("Held: the worker cannot run version");
    await post("events", { event: { type: "CLEAN" } });
    folder.write("sagas/trip.ts", TRIP);
    await expect(instance.answers).toContainText("none: it has finished", { timeout: 90_000 });
    const result = await page.request.get(`${at}/result?timeoutMs=25000`, { headers });
    expect(await result.json()).toEqual({ outcome: "done", output: { guest: "g-1" } });
  });
  await page.close();
}
