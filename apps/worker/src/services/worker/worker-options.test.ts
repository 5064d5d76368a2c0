import { defineProject, sagaBuilder } from "@sagascope/core";
import { expect, it } from "vitest";
import { readWorkerOptions } from "./worker-options.ts";

const saga = sagaBuilder("order").step("pay", { invoke: async () => null });
const project = defineProject({ name: "shop", machines: [saga.machine()] });

it.each([
  ["startWorker", { migrate: false }, undefined],
  ["startWorker", { migrates: false }, "'migrates'; did you mean 'migrate'?"],
  ["startWorker", { timeLimitMs: 1 }, "'timeLimitMs'; its options are databaseUrl, "],
  ["runOnce", { timeLimitMs: 1 }, undefined],
  ["runOnce", { timeLimit: 1 }, "'timeLimit'; did you mean 'timeLimitMs'?"],
] as const)("%s takes %j, and refuses only an unknown option", (caller, more, advice) => {
  const read = () =>
    readWorkerOptions(caller, project, { databaseUrl: "postgresql:///a", env: {}, ...more });
  if (advice === undefined) expect(read().project).toBe(project);
  else expect(read).toThrow(`${caller}() has the unknown option ${advice}`);
});
