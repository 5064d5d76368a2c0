import { defineProject, defineSaga } from "@sagascope/core";
import { expect, it, vi } from "vitest";
import { readWorkerOptions } from "./worker-options.ts";

const saga = defineSaga("order").step("pay", { invoke: async () => null });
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

it.each([
  ["startWorker", "nodejs", "development", true],
  ["startWorker", "nodejs", "production", false],
  ["startWorker", undefined, "development", false],
  ["runOnce", "nodejs", "development", false],
] as const)(
  "%s with NEXT_RUNTIME %s in %s is refused only if it would outlive an edit",
  (caller, runtime, mode, isRefused) => {
    vi.stubEnv("NEXT_RUNTIME", runtime);
    vi.stubEnv("NODE_ENV", mode);
    const read = () => readWorkerOptions(caller, project, { databaseUrl: "postgresql:///a" });
    if (isRefused) expect(read).toThrow("cannot run inside 'next dev'");
    else expect(read().project).toBe(project);
  },
);
