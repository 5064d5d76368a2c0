import { purgeLetters } from "../../stores/memory/dead-letters/purge-letters.ts";
import { memoryInspection } from "../../stores/memory/inspection/memory-inspection.ts";
import { createMemoryDatabase, type MemoryDatabase } from "../../stores/memory/memory-database.ts";
import { memoryEngineStores } from "../../stores/memory/memory-engine-stores.ts";
import { requestCommand } from "../../stores/memory/operations/request-command.ts";
import { insertEvents } from "../../stores/memory/outbox/publish-events.ts";
import { registerProject } from "../../stores/memory/projects/register-project.ts";
import { diagnoseInMemory } from "../../testing/fixtures/operations/diagnose-in-memory.ts";
import { manualClock } from "../../testing/kit/manual-clock.ts";
import { createMemoryClient } from "../../testing/kit/memory-client.ts";
import { PROJECT } from "./project.ts";

import type { Backend } from "./worker.ts";

export async function openMemoryBackend(): Promise<
  Backend & { readonly database: MemoryDatabase }
> {
  const clock = manualClock();
  const database = createMemoryDatabase({ clock });
  const reader = { project: PROJECT, workerId: "client", leaseMs: 0, effectLeaseMs: 0 };
  return {
    clock,
    database,
    client: createMemoryClient({
      database,
      clock,
      lanes: memoryEngineStores(database, reader).lanes,
      advance: async () => undefined,
      hasCallbacks: () => false,
      heldBecause: () => undefined,
    }),
    openLetters: async () =>
      database.letters
        .rows()
        .filter(({ resolvedAtMs }) => resolvedAtMs === undefined)
        .map((row) => ({ ...row, callRef: database.effects.get(row.effectId ?? "")?.ref })),
    events: memoryInspection(database).events,
    findCommand: memoryInspection(database).findCommand,
    diagnose: async (subject) => diagnoseInMemory(database, subject),
    purgeLetters: async () => purgeLetters(database, PROJECT, { unresolvedMs: 0 }),
    publish: async (topic, envelopes) =>
      insertEvents(
        database,
        envelopes.map((envelope) => ({ topic, envelope })),
        "received",
      ),
    advance: async (ms) => clock.advance(ms),
    register: async (project) => registerProject(database, project),
    storesOf: (worker) => memoryEngineStores(database, worker),
    request: async (command) => requestCommand(database, command),
  };
}
