import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { Worker } from "node:worker_threads";
import { expect, it, onTestFinished } from "vitest";
import { readPostmasterPid } from "../embedded-postgres/find-leftover.ts";
import { findRunningStack } from "../up/running-stack.ts";

const CREATE_AND_DELETE = `
  const fs = require("node:fs");
  const { file, text } = require("node:worker_threads").workerData;
  for (;;) {
    fs.writeFileSync(file + ".new", text);
    fs.renameSync(file + ".new", file);
    fs.rmSync(file);
  }`;

it.each([
  {
    name: "postmaster.pid",
    text: `${process.pid}\n/data\n1790000000\n5432\n\n127.0.0.1\n\nready\n`,
    read: (file: string) => readPostmasterPid(path.dirname(file)),
  },
  {
    name: "up.json",
    text: JSON.stringify({ pid: process.pid, url: "http://127.0.0.1:3000", databaseUrl: "" }),
    read: findRunningStack,
  },
])(
  "reading the state file $name does not throw while another thread keeps creating and deleting it",
  async ({ name, text, read }) => {
    const dir = mkdtempSync(path.join(os.tmpdir(), "sagascope-state-file-"));
    const file = path.join(dir, name);
    const owner = new Worker(CREATE_AND_DELETE, { eval: true, workerData: { file, text } });
    onTestFinished(async () => {
      await owner.terminate();
      rmSync(dir, { recursive: true, force: true });
    });
    await once(owner, "online");

    const pids = new Set();
    for (let reads = 0; reads < 20_000 || pids.size < 2; reads += 1) pids.add(read(file)?.pid);

    expect(pids).toEqual(new Set([undefined, process.pid]));
  },
);
