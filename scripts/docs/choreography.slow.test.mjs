import { readFileSync } from "node:fs";
import { transformSync } from "esbuild";
import { expect, it } from "vitest";
import { createMemoryEngine } from "../../packages/core/src/testing/kit/memory-engine.ts";
import * as sagascope from "../../packages/sagascope/src/index.ts";
import { fromRoot } from "../steps/paths.mjs";

const page = readFileSync(fromRoot("docs/how-to/choreography.md"), "utf8");

it("the choreography guide's program delivers its order with the events as printed", async () => {
  const [source] = page.split('title="sagascope.config.ts"')[1].split("```");
  const { code } = transformSync(source, { loader: "ts", format: "cjs" });
  const module = {};
  new Function("module", "require", code)(module, () => sagascope);
  const engine = createMemoryEngine(module.exports.default);

  const seen = [];
  for (const [, event] of page.matchAll(/^send '([^']+)'/gm)) {
    await engine.handle(event, "partners");
    await engine.runUntilQuiet();
    const instances = await engine.inspect.instances();
    seen.push(instances.map(({ subject, states }) => `${subject} ${states}`).sort());
  }
  expect(seen).toEqual([
    ["order-42 shipping", "payment-9 captured", "shipment-3 inTransit"],
    ["order-42 delivered", "payment-9 captured", "shipment-3 delivered"],
  ]);
  expect(await engine.openLetters()).toEqual([]);
});
