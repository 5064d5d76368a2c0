import { describe, expect, it } from "vitest";
import { parseEnvelope } from "../../../packages/core/src/envelope/parse-envelope.ts";
import type { JsonObject } from "../../../packages/core/src/kernel/json.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { readGolden } from "../../../packages/core/src/testing/fixtures/golden.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";

interface ValidCase {
  readonly name: string;
  readonly input: JsonObject;
  readonly dispatcher_accepts: boolean;
}

const valid = readGolden<readonly ValidCase[]>("envelopes_valid");
const types = [...new Set(valid.map(({ input }) => String(input.type)))];

/** Routes every type in the golden envelopes, so that none is rejected for lack of a route. */
const project = defineProject({
  name: "acceptance",
  topics: [
    { name: "in", onUnknown: "dead_letter" },
    { name: "events", onUnknown: "ignore" },
  ],
  machines: [
    {
      chart: {
        id: "order",
        version: "1",
        initial: "open",
        states: { open: { on: { PAY: {} } } },
      },
      logic: {},
    },
  ],
  routes: types.map((type) => ({ topic: "in", type, machine: "order", event: "PAY" })),
});

describe("a well-formed envelope", () => {
  it.each(valid)(
    "is processed or dead-lettered as the golden file specifies: $name (accepted: $dispatcher_accepts) [DSP-03]",
    async ({ input, dispatcher_accepts }) => {
      const engine = createMemoryEngine(project);
      const outcome = await engine.handle(parseEnvelope(input), "in");
      expect(outcome).toBe(dispatcher_accepts ? "processed" : "dead_lettered:corrupt");
    },
  );
});
