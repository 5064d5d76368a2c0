import { afterEach, describe, expect, it, vi } from "vitest";
import { register } from "./instrumentation.ts";

const watchAlerts = vi.hoisted(() => vi.fn());
vi.mock("./server/alerts/watch-alerts.ts", () => ({ watchAlerts }));
vi.mock("./server/auth/secure-stored-access.ts", () => ({ secureStoredAccess: async () => {} }));
vi.mock("./server/direct/serve-directly.ts", () => ({ serveDirectly: () => false }));

afterEach(() => {
  vi.unstubAllEnvs();
  watchAlerts.mockClear();
});

async function startedWith(env: Readonly<Record<string, string | undefined>>): Promise<boolean> {
  vi.stubEnv("DATABASE_URL", undefined);
  for (const [name, value] of Object.entries({ NEXT_RUNTIME: "nodejs", ...env })) {
    vi.stubEnv(name, value);
  }
  await register();
  return watchAlerts.mock.calls.length > 0;
}

describe("the Next.js instrumentation hook register()", () => {
  it.each([{ DATABASE_URL: "postgresql://x" }, { DATABASE_URL_FILE: "/run/secrets/database" }])(
    "watches alerts when a database is configured, directly or by file: %j",
    async (env) => {
      expect(await startedWith(env)).toBe(true);
    },
  );

  it("does not watch alerts when no database is configured, as in a build, or in the edge runtime", async () => {
    expect(await startedWith({})).toBe(false);
    expect(await startedWith({ DATABASE_URL: "postgresql://x", NEXT_RUNTIME: "edge" })).toBe(false);
  });
});
