import type { Client } from "../../../packages/core/src/client/client.ts";
import type { LetterState } from "../../../packages/core/src/ports/engine-inspection.ts";
import { memoryInspection } from "../../../packages/core/src/stores/memory/inspection/memory-inspection.ts";
import { memoryEngineStores } from "../../../packages/core/src/stores/memory/memory-engine-stores.ts";
import { createMemoryClient } from "../../../packages/core/src/testing/kit/memory-client.ts";
import { openMemoryBackend } from "../simulation/memory-backend.ts";
import { PROJECT } from "../simulation/project.ts";
import type { Backend } from "../simulation/worker.ts";

/** A database on a manual clock, and a client that can wait for answers. */
export interface Installation {
  readonly backend: Backend;
  /** @param work - runs the worker until nothing is due, as the test kit's client does while it waits */
  connect(work: () => Promise<boolean>): Client;
  /** Give waiting clients the time to store their events and read their answers. */
  pause(): Promise<unknown>;
  /** All dead letters, including resolved ones. */
  letters(): Promise<readonly LetterState[]>;
}

export async function openInMemory(): Promise<Installation> {
  const backend = await openMemoryBackend();
  const { database, clock } = backend;
  const reader = { project: PROJECT, workerId: "client", leaseMs: 0, effectLeaseMs: 0 };
  return {
    backend,
    connect: (work) =>
      createMemoryClient({
        database,
        clock,
        lanes: memoryEngineStores(database, reader).lanes,
        advance: work,
        runPass: work,
        runEnvelopes: work,
        skipToNextWork: () => undefined,
        hasCallbacks: () => false,
        heldBecause: () => undefined,
      }),
    pause: async () => undefined,
    letters: memoryInspection(database).letters,
  };
}
