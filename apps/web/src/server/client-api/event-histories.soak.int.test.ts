import { createClient } from "@sagascope/core";
import { createApiToken } from "@sagascope/core/internal";
import { fromPg } from "@sagascope/core/postgres";
import { it, onTestFinished, vi } from "vitest";
import { checkSeed, FIRST_SEED } from "../../../../../tests/engine/events/events.contract.ts";
import { openOnPostgres } from "../../../../../tests/engine/events/postgres-installation.ts";

/** Route a request to its handler as Next.js does. */
async function serve(url: URL | string, init?: RequestInit): Promise<Response> {
  const { serveCancel, serveGet, serveSend, serveStart } = await import("./serve-client.ts");
  const [machine = "", , subject = "", action = ""] = new URL(url).pathname.split("/").slice(4);
  const handler = { start: serveStart, events: serveSend, cancel: serveCancel }[action] ?? serveGet;
  return handler(new Request(url, init), Promise.resolve({ machine, subject }));
}

it("over HTTP, each event is taken once, ignored by a rule or reported, and its sender is told which", async () => {
  const installation = await openOnPostgres(async ({ url, pool }) => {
    vi.stubEnv("DATABASE_URL", url);
    vi.stubEnv("BETTER_AUTH_SECRET", "a secret of a test that is long enough");
    vi.stubGlobal("fetch", serve);
    const request = { name: "app", scopes: ["client" as const], createdBy: "test" };
    const { token } = await createApiToken(fromPg(pool), request);
    return createClient({ url: "http://console.test", token });
  });
  onTestFinished(async () => {
    await (await import("../live/process-hub.ts")).liveHub().listening.stop();
    await (await import("../database/database.ts")).database().pool.end();
    await installation.close();
  });
  await checkSeed(FIRST_SEED + 1, 6, installation);
}, 300_000);
