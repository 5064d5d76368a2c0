// @vitest-environment node
import type { PrismaClient } from "@sagascope/database";
import { describe, expect, it, vi } from "vitest";
import { createReadCache } from "../live/read-cache.ts";
import { callerAs } from "./testing/caller-as.ts";

function counting() {
  const findMany = vi.fn(async (): Promise<object[]> => []);
  const prisma = { machine: { findMany }, $transaction: async () => {} } as unknown as PrismaClient;
  const reads = createReadCache();
  return {
    findMany,
    reads,
    caller: (role: "viewer" | "admin") => callerAs(role, { prisma, reads }),
  };
}

describe("readProcedure", () => {
  it("shares one query among concurrent identical calls", async () => {
    const { findMany, caller } = counting();
    const browsers = Array.from({ length: 50 }, (_, at) => caller(at % 2 ? "viewer" : "admin"));
    await Promise.all(browsers.map((browser) => browser.instances.machines()));
    expect(findMany).toHaveBeenCalledTimes(1);
  });

  it("queries the database again after the read cache is cleared", async () => {
    const { findMany, reads, caller } = counting();
    await caller("viewer").instances.machines();
    reads.clear();
    await caller("viewer").instances.machines();
    expect(findMany).toHaveBeenCalledTimes(2);
  });

  it("queries the database again after a mutation, without waiting for its notification", async () => {
    const { findMany, caller } = counting();
    await caller("admin").instances.machines();
    await caller("admin").views.remove({ id: "view-1" });
    await caller("admin").instances.machines();
    expect(findMany).toHaveBeenCalledTimes(2);
  });

  it("does not return a cached result to an unauthorized caller", async () => {
    const { caller, reads, findMany } = counting();
    await caller("viewer").instances.machines();
    await expect(callerAs(undefined, { reads }).instances.machines()).rejects.toMatchObject({
      code: "UNAUTHORIZED",
    });
    expect(findMany).toHaveBeenCalledTimes(1);
  });

  it("does not cache a failure", async () => {
    const { findMany, caller } = counting();
    findMany.mockRejectedValueOnce(Object.assign(new Error("down"), { code: "ECONNREFUSED" }));
    await expect(caller("viewer").instances.machines()).rejects.toMatchObject({
      code: "SERVICE_UNAVAILABLE",
    });
    expect(await caller("viewer").instances.machines()).toEqual({ machines: [], count: 0 });
  });
});
