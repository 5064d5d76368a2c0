// Runs before each test file. Files share a process, so this undoes what one of them could leave to the next.
import { readFileSync } from "node:fs";
import { context, propagation, trace } from "@opentelemetry/api";
import fc from "fast-check";
import { afterAll, expect, vi } from "vitest";
import { sized } from "../../packages/core/src/testing/soak.ts";

// A failure prints its seed; SAGASCOPE_TEST_SEED repeats it.
fc.configureGlobal({ seed: Number(process.env.SAGASCOPE_TEST_SEED ?? sized(1, Date.now())) });

// A module that is already loaded would not see a mock, and one loaded with a mock would keep it.
const mocksModules = readFileSync(expect.getState().testPath ?? "", "utf8").includes("vi.mock(");
if (mocksModules) vi.resetModules();

afterAll(() => {
  for (const api of [trace, context, propagation]) api.disable();
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  vi.unstubAllEnvs();
  if (mocksModules) vi.resetModules();
});
