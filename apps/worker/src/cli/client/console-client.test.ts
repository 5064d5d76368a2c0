import { expect, it, vi } from "vitest";
import type { ConsoleApi } from "./console-api.ts";
import { consoleClient } from "./console-client.ts";

it("does not resume a job on an older console, which would ignore --retry-failed", async () => {
  const mutate = vi.fn();
  const replayJobs = { get: { query: async () => ({ id: "j" }) }, change: { mutate } };
  const client = consoleClient({ replayJobs } as unknown as ConsoleApi);
  await expect(client.changeJob("j", "resume", "fixed", true)).rejects.toThrow("too old");
  expect(mutate).not.toHaveBeenCalled();
});
