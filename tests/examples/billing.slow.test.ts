import { createMemoryEngine } from "@sagascope/core/testing";
import { expect, it, onTestFinished, vi } from "vitest";
import { db } from "../../examples/billing/lib/db.ts";
import { monthlyBilling } from "../../examples/billing/sagas/monthly-billing.ts";

// The test is outside the example, because `next build` checks every file in that folder.

const SUBSCRIBERS = Array.from({ length: 200 }, (_, n) => ({
  id: `subscription-${n}`,
  email: `customer-${n}@example.com`,
  cents: 2_000,
}));
const OUTAGE_MS = 30_000;
const CHARGES_BEFORE_OUTAGE = 50;

it("the billing example charges all 200 subscribers once if its bank is down for 30 seconds", async () => {
  onTestFinished(() => {
    vi.unstubAllEnvs();
    vi.unstubAllGlobals();
    vi.restoreAllMocks();
  });
  vi.stubEnv("ACCOUNTS_URL", "http://127.0.0.1:4292");
  vi.stubEnv("ACCOUNTS_SECRET", `whsec_${Buffer.alloc(32).toString("base64")}`);
  const { default: project } = await import("../../examples/billing/sagascope.config.ts");
  const engine = createMemoryEngine({ ...project, schedules: [] });
  const rows = SUBSCRIBERS.map((subscriber) => Object.values(subscriber));
  vi.spyOn(db.$client, "query").mockImplementation(async () => ({ rows }));

  // This bank ignores idempotency keys, so a repeated charge would show.
  const charged: string[] = [];
  let backAtMs: number | undefined;
  let refusedCount = 0;
  vi.stubGlobal("fetch", async (_url: string, { body }: { body: string }) => {
    const nowMs = engine.clock.now().getTime();
    if (charged.length === CHARGES_BEFORE_OUTAGE) backAtMs ??= nowMs + OUTAGE_MS;
    if (backAtMs !== undefined && nowMs < backAtMs) {
      refusedCount += 1;
      return new Response(null, { status: 503 });
    }
    charged.push(JSON.parse(body).email);
    return Response.json({ isDeclined: false });
  });

  await engine.client.start(monthlyBilling, "run-1", { scheduledFor: "2030-02-01T00:00:00Z" });
  await engine.advance(4 * OUTAGE_MS);

  expect(refusedCount).toBeGreaterThan(0);
  expect(charged).toHaveLength(SUBSCRIBERS.length);
  expect(new Set(charged)).toEqual(new Set(SUBSCRIBERS.map(({ email }) => email)));
  expect((await engine.client.get(monthlyBilling, "run-1"))?.value).toBe("completed");
  expect(await engine.openLetters()).toEqual([]);
});
