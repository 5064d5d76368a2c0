// @vitest-environment node
import { describe, expect, it } from "vitest";
import { createCallerFactory } from "../init.ts";
import { actorAs, contextAs } from "../testing/caller-as.ts";
import { sessionRouter } from "./session.ts";

describe("session.me", () => {
  const callWith = (findActorNow: () => Promise<ReturnType<typeof actorAs> | undefined>) =>
    createCallerFactory(sessionRouter)({ ...contextAs("admin"), findActorNow }).me();

  it("returns the current role instead of a cached one", async () => {
    expect((await callWith(async () => actorAs("viewer"))).role).toBe("viewer");
  });

  it("refuses a user who has since signed out", async () => {
    await expect(callWith(async () => undefined)).rejects.toThrow("sign in first");
  });
});
