import { defineProject, sagaBuilder } from "@sagascope/core";
import { expect, it, vi } from "vitest";
import { readWorkerOptions } from "./worker-options.ts";

const saga = sagaBuilder("order").step("pay", { invoke: async () => null });
const project = defineProject({ name: "shop", machines: [saga.machine()] });

it.each([
  ["startWorker", { migrate: false }, undefined],
  ["startWorker", { migrates: false }, "'migrates'; did you mean 'migrate'?"],
  ["startWorker", { timeLimitMs: 1 }, "'timeLimitMs'; its options are databaseUrl, "],
  ["runOnce", { timeLimitMs: 1 }, undefined],
  ["runOnce", { timeLimit: 1 }, "'timeLimit'; did you mean 'timeLimitMs'?"],
] as const)("%s accepts %j, and warns only of an unknown option", (caller, more, advice) => {
  const logger = { debug: vi.fn(), info: vi.fn(), warn: vi.fn(), error: vi.fn() };
  readWorkerOptions(caller, project, { databaseUrl: "postgresql:///a", env: {}, logger, ...more });
  const problem = expect.stringContaining(`${caller}() has the unknown option ${advice}`);
  expect(logger.warn.mock.calls).toEqual(
    advice === undefined ? [] : [["the worker may be misconfigured", { problem }]],
  );
});
