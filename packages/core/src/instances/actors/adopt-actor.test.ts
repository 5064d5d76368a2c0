import { expect, it } from "vitest";
import { createActor, createMachine } from "xstate";
import { adoptActor } from "./adopt-actor.ts";
import type { LiveActor, TreeRun } from "./tree-run.ts";

it("a step fails if the application's XState creates an actor without a private member that the engine replaces", () => {
  const actor = createActor(createMachine({})) as unknown as LiveActor;
  Reflect.deleteProperty(actor, "_actorScope");
  const run = {} as TreeRun;
  expect(() => adoptActor(run, actor)).toThrow(
    "xstate is a version whose actors lack '_actorScope'",
  );
  expect(run.failure?.error).toMatchObject({ code: "INVALID_CONFIG" });
});
