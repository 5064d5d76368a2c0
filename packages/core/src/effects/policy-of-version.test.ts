import { expect, it } from "vitest";
import { createEnvelope } from "../envelope/create-envelope.ts";
import { defineProject, type Project } from "../projects/define-project.ts";
import { createMemoryDatabase } from "../stores/memory/memory-database.ts";
import { createMemoryEngine } from "../testing/kit/memory-engine.ts";
import { simulatedClock } from "../testing/kit/simulated-clock.ts";

/** A deployment whose chart either handles its call's failure or leaves it to the engine. */
function deployment(version: string, answersErrors: boolean): Project {
  const pay = { id: "pay", src: "pay", onDone: "over" };
  return defineProject({
    name: "versions",
    topics: ["in", "events"],
    routes: [{ topic: "in", type: "go", machine: "payer", event: "GO" }],
    machines: [
      {
        chart: {
          id: "payer",
          version,
          initial: "idle",
          states: {
            idle: { on: { GO: "paying" } },
            paying: { invoke: answersErrors ? { ...pay, onError: "over" } : pay },
            over: { type: "final" },
          },
        },
        compatibleWith: version === "1" ? [] : ["1"],
        logic: {
          services: {
            pay: async () => {
              throw new Error("the card company is busy");
            },
          },
        },
      },
    ],
  });
}

it("a service call is retried by the policy of its instance's version, not of the newest version", async () => {
  const clock = simulatedClock();
  const options = { clock, database: createMemoryDatabase({ clock }) };
  const older = createMemoryEngine(deployment("1", false), options);
  await older.handle(createEnvelope({ type: "go", source: "/test", subject: "p-1" }), "in");
  expect(await older.inspect.effects()).toMatchObject([{ status: "pending", attempts: 1 }]);

  const newer = createMemoryEngine(deployment("2", true), options);
  await newer.advance(600); // after the first backoff, before the second ends

  // The new version handles the error, so it would get one attempt. The instance's version does not, so it gets five.
  expect(await newer.inspect.effects()).toMatchObject([{ status: "pending", attempts: 2 }]);
  expect(await newer.openLetters()).toEqual([]);
});
