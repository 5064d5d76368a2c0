import { readFileSync } from "node:fs";
import { transformSync } from "esbuild";
import { expect, it } from "vitest";
import * as brokers from "../../packages/sagascope/src/brokers.ts";
import * as sagascope from "../../packages/sagascope/src/index.ts";
import { fromRoot } from "../steps/paths.mjs";
import { findSamples } from "./samples.mjs";

const MODULES = { sagascope, "sagascope/brokers": brokers };
const env = { PARTNER_SECRET: `whsec_${Buffer.alloc(32).toString("base64")}` };

// A project that type-checks can still be refused, for example for a topic that it does not declare.
it.each([
  ["choreography", 0],
  ["feeds", 0],
  ["feeds", 1],
  ["use-a-broker", 0],
])("the project in the guide %s, sample %i, can be loaded", (guide, index) => {
  const sample = findSamples(readFileSync(fromRoot(`docs/how-to/${guide}.md`), "utf8"))[index];
  const { code } = transformSync(sample.code, { loader: "ts", format: "cjs" });
  const module = {};
  new Function("module", "require", "process", code)(module, (name) => MODULES[name], { env });
  expect(module.exports.default.name).toBe("shop");
});
