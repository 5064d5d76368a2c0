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

it("does not edit on an older console, which would ignore --original", async () => {
  const mutate = vi.fn();
  const editOriginalAndReplay = { mutate: () => Promise.reject(new Error("No procedure found")) };
  const deadLetters = { editAndReplay: { mutate }, editOriginalAndReplay };
  const act = consoleClient({ deadLetters } as unknown as ConsoleApi).act({
    kind: "replay",
    project: "shop",
    letterId: "l-1",
    dryRun: true,
    force: false,
    timeoutMs: 1_000,
    original: true,
    edit: [{ op: "remove", path: "/data/note" }],
  });
  await expect(act).rejects.toThrow("No procedure found");
  expect(mutate).not.toHaveBeenCalled();
});
