// Runs before each test file. Files share a process, so this resets state that could leak from one file to the next.
import { readFileSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";
import { context, propagation, trace } from "@opentelemetry/api";
import fc from "fast-check";
import { afterAll, expect, vi } from "vitest";
import { sized } from "../../packages/core/src/testing/fixtures/soak.ts";

// A failure prints its seed. Set SAGASCOPE_TEST_SEED to reproduce it.
fc.configureGlobal({ seed: Number(process.env.SAGASCOPE_TEST_SEED ?? sized(1, Date.now())) });

// A module that is already loaded would miss a mock or a changed setting, and a module loaded with them would keep
// them. Components also keep module-level caches.
const file = expect.getState().testPath ?? "";
const needsOwnModules =
  file.endsWith(".tsx") || /vi\.(mock|stubEnv|stubGlobal)\(/.test(readFileSync(file, "utf8"));
if (needsOwnModules) vi.resetModules();
const variables = { ...process.env };

afterAll(() => {
  if (needsOwnModules || !isDeepStrictEqual({ ...process.env }, variables)) vi.resetModules();
  for (const api of [trace, context, propagation]) api.disable();
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  vi.unstubAllEnvs();
  for (const name of Object.keys(process.env)) if (!(name in variables)) delete process.env[name];
  Object.assign(process.env, variables);
  // The console keeps its pool and caches on `globalThis`.
  for (const name of Object.keys(globalThis)) {
    if (name.startsWith("sagascope")) Reflect.deleteProperty(globalThis, name);
  }
});
