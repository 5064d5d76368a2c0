import { mkdtempSync, rmSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { dataFolderAt } from "./data-folder.ts";
import { createDrainNotice, type DrainNoticeOptions } from "./drain-notice.ts";

const request = (...names: string[]) => ({
  drains: names.map((source) => ({ source, place: `rabbitmq '${source}.dlq'`, effect: "removes" })),
});

/** Each `start` simulates a new run of `up` or `dev` in the same data folder. */
function scene() {
  const folder = dataFolderAt(mkdtempSync(path.join(os.tmpdir(), "sagascope-drains-")));
  onTestFinished(() => rmSync(folder.dir, { recursive: true }));
  const printed: string[] = [];
  const start = (consent?: DrainNoticeOptions["consent"], given = {}) =>
    createDrainNotice({
      settings: { databaseUrl: undefined, sealKeys: undefined, variables: {}, ...given },
      folder,
      consent,
      print: (text) => printed.push(text),
    });
  return { folder, printed, start };
}

const answering = (reply: string | undefined) => ({
  isGiven: false,
  ask: vi.fn(async () => reply),
});

it("the notice that importing empties a queue is printed once per start, and names the queue, the database, the key file and the 'copy' and 'paused' options", async () => {
  const { folder, printed, start } = scene();
  const notice = start();
  expect(await notice(request("billing"))).toEqual({ paused: [] });
  await notice(request("billing"));
  expect(await notice("from the project's code")).toBeUndefined();
  expect(printed).toHaveLength(1);
  for (const text of ["billing.dlq", folder.postgresDir, folder.sealKeysFile, "'copy'", "'paused"])
    expect(printed[0]).toContain(text);
});

it("the notice that importing empties a queue names a user-supplied database and seal key without revealing their secrets", async () => {
  const { printed, start } = scene();
  const given = { databaseUrl: "postgresql://ops:hunter2@db:5432/ops", sealKeys: "k1:hunter2" };
  await start(undefined, given)(request("billing"));
  expect(printed[0]).toMatch(/database db:5432\/ops\n.*SAGASCOPE_SEAL_KEYS\n/);
  expect(printed[0]).not.toContain("hunter2");
});

it("the prompt before emptying a queue appears once per data folder and queue, and a declined source stays paused until --yes is given", async () => {
  const { start } = scene();
  const [yes, no] = [answering("Y"), answering("")];
  expect(await start(yes)(request("a"))).toEqual({ paused: [] });
  expect(await start(no)(request("a", "b"))).toEqual({ paused: ["b"] });
  expect(no.ask.mock.calls).toEqual([["  Drain b? [y/N] "]]);
  expect(await start(yes)(request("a", "b"))).toEqual({ paused: ["b"] });
  expect(await start({ isGiven: false })(request("b"))).toEqual({ paused: ["b"] });
  expect(await start({ isGiven: true })(request("b"))).toEqual({ paused: [] });
  expect(await start(yes)(request("a", "b"))).toEqual({ paused: [] });
  expect(yes.ask).toHaveBeenCalledTimes(1);
});

it("the prompt before emptying a queue stores no answer if there is no terminal or stdin closes", async () => {
  const { start } = scene();
  expect(await start({ isGiven: false })(request("a"))).toEqual({ paused: [] });
  expect(await start(answering(undefined))(request("a"))).toEqual({ paused: ["a"] });
  const later = answering("y");
  expect(await start(later)(request("a"))).toEqual({ paused: [] });
  expect(later.ask).toHaveBeenCalled();
});
