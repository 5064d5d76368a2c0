import { readFileSync } from "node:fs";
import { transformSync } from "esbuild";
import { expect, it } from "vitest";
import * as zod from "zod";
import { createMemoryEngine } from "../../packages/core/src/testing/kit/memory-engine.ts";
import * as sagascope from "../../packages/sagascope/src/index.ts";
import { fromRoot } from "../steps/paths.mjs";
import { findSamples } from "./samples.mjs";

const [sample] = findSamples(readFileSync(fromRoot("README.md"), "utf8"));
const source = `${sample.code.split(".machine();")[0]}.machine(); export { order };`;
const { code } = transformSync(source, { loader: "ts", format: "cjs" });
const outage = Object.assign(new Error("bad gateway"), { status: 502 });
const refusal = new sagascope.NonRetryableError("no such address");

it.each([
  ["ships after a short outage", outage, 10_000, ["charge", "ship"]],
  ["waits out a long outage", outage, 660_000, ["charge", "ship"]],
  ["pauses after a lasting error", new Error("unexpected reply"), 660_000, ["charge", "paused"]],
  ["is refunded after a refusal", refusal, 0, ["charge", "refund"]],
])("the README's order %s", async (_, error, failsForMs, expected) => {
  const calls = [];
  const record = (name) => async () => void calls.push(name);
  const carrier = { ship: () => Promise.reject(error) };
  const providers = { bank: { charge: record("charge"), refund: record("refund") }, carrier };
  const modules = { sagascope, zod, "./providers.js": providers };
  const module = {};
  new Function("module", "require", code)(module, (id) => modules[id]);
  const project = sagascope.defineProject({ name: "shop", machines: [module.exports.order] });

  const engine = createMemoryEngine(project);
  await engine.client.start("order", "order-42", { cents: 1_999, address: "1 Main Street" });
  await engine.advance(failsForMs);
  carrier.ship = record("ship");
  await engine.advance(60_000);
  const letters = (await engine.openLetters()).map(({ reason }) => reason);
  expect([...calls, ...letters]).toEqual(expected);
});
