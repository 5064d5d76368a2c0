// Runs before each test file. Files share a process, so this resets state that could leak from one file to the next.
import { readFileSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";
import { context, propagation, trace } from "@opentelemetry/api";
import fc from "fast-check";
import { afterAll, expect, vi } from "vitest";
import { sized } from "../../packages/core/src/testing/fixtures/soak.ts";

// Seed the property tests. A failing test prints its seed; set SAGASCOPE_TEST_SEED to reproduce it.
fc.configureGlobal({ seed: Number(process.env.SAGASCOPE_TEST_SEED ?? sized(1, Date.now())) });

// Reset the module cache around files that mock modules or change settings. A module that is already loaded would miss
// the change, and one loaded during the file would keep it. Component tests need a reset too, because components keep
// module-level caches.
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
  // Remove the pool and caches that the console keeps on `globalThis`.
  for (const name of Object.keys(globalThis)) {
    if (name.startsWith("sagascope")) Reflect.deleteProperty(globalThis, name);
  }
});
