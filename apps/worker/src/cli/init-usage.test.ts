import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { runHere } from "./testing/run-here.ts";

it.each([
  [["--order-id", "id"], "need --from"],
  [["--topics", "shop.*"], "need --from"],
  [["--from", "amqp://127.0.0.1", "--connection", "a.mjs"], "only for Kafka"],
  [["--from", "kafka://127.0.0.1", "--connection", "client.properties"], "must be a module"],
  [["--from", "kafka://127.0.0.1", "--connection", "missing.mjs"], "cannot be imported"],
  [["--from", "redis://cache"], "must begin with amqp://"],
  [["--from", "redis://cache", "--docker"], "after 'init --from'"],
])("init %j is refused, and writes nothing", async (flags, reason) => {
  const cwd = mkdtempSync(path.join(os.tmpdir(), "sagascope-init-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const { code, stderr } = await runHere({}, ["init", ...flags], cwd);
  expect([code, stderr, readdirSync(cwd)]).toEqual([2, expect.stringContaining(reason), []]);
});
