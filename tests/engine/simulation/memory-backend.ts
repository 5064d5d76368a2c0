import { purgeLetters } from "../../../packages/core/src/stores/memory/dead-letters/purge-letters.ts";
import { memoryInspection } from "../../../packages/core/src/stores/memory/inspection/memory-inspection.ts";
import {
  createMemoryDatabase,
  type MemoryDatabase,
} from "../../../packages/core/src/stores/memory/memory-database.ts";
import { memoryEngineStores } from "../../../packages/core/src/stores/memory/memory-engine-stores.ts";
import { requestCommand } from "../../../packages/core/src/stores/memory/operations/request-command.ts";
import { insertEvents } from "../../../packages/core/src/stores/memory/outbox/publish-events.ts";
import { registerProject } from "../../../packages/core/src/stores/memory/projects/register-project.ts";
import { diagnoseInMemory } from "../../../packages/core/src/testing/fixtures/operations/diagnose-in-memory.ts";
import { manualClock } from "../../../packages/core/src/testing/kit/manual-clock.ts";
import { createMemoryClient } from "../../../packages/core/src/testing/kit/memory-client.ts";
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
      runPass: async () => false,
      runEnvelopes: async () => false,
      skipToNextWork: () => undefined,
      hasCallbacks: () => false,
      heldBecause: () => undefined,
    }),
    openLetters: async () =>
      database.letters
        .rows()
        .filter(({ resolvedAtMs }) => resolvedAtMs === undefined)
        .map((row) => ({ ...row, callRef: database.effects.get(row.effectId ?? "")?.ref })),
    calls: async () =>
      database.effects.rows().map(({ subject, ref, priority }) => ({ subject, ref, priority })),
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
