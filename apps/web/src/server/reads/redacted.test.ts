// @vitest-environment node
import type { PrismaClient } from "@sagascope/database";
import { describe, expect, it } from "vitest";
import { readRedaction } from "./redacted.ts";

/** A fake database that returns these rules or errors in turn, and counts its queries. */
function databaseWith(answers: readonly (readonly object[] | Error)[]) {
  let asked = 0;
  const findMany = async () => {
    const answer = answers[asked] ?? [];
    asked += 1;
    if (answer instanceof Error) throw answer;
    return answer;
  };
  const prisma = {
    redactionRule: { findMany },
    $queryRawUnsafe: async () => [],
  } as unknown as PrismaClient;
  return { prisma, asked: () => asked };
}

const LOTS = [{ project: "shop", machineId: "", settings: { extraKeys: ["lot"] } }];
const mask = async (prisma: PrismaClient) =>
  (await readRedaction(prisma)).shared.redact({ lot: "L-1" }).value;

describe("readRedaction", () => {
  it("shares one query among concurrent callers, and queries again for a later caller", async () => {
    const { prisma, asked } = databaseWith([LOTS, []]);
    expect(await Promise.all([mask(prisma), mask(prisma)])).toEqual([
      { lot: "***" },
      { lot: "***" },
    ]);
    expect(asked()).toBe(1);
    expect(await mask(prisma)).toEqual({ lot: "L-1" });
  });

  it("fails if the redaction rules cannot be read, rather than using fewer rules, and retries on the next call", async () => {
    const { prisma } = databaseWith([new Error("gone"), LOTS]);
    await expect(mask(prisma)).rejects.toThrow("gone");
    expect(await mask(prisma)).toEqual({ lot: "***" });
  });
});
