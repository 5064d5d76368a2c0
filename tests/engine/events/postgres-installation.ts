import { setTimeout as sleep } from "node:timers/promises";
import type { Client } from "../../../packages/core/src/client/client.ts";
import { createClient } from "../../../packages/core/src/stores/create-client.ts";
import { postgresInspection } from "../../../packages/core/src/testing/fixtures/postgres/postgres-inspection.ts";
import { openPostgresBackend, type PostgresBackend } from "../simulation/postgres-backend.ts";
import type { Installation } from "./installation.ts";

/** @param clientOf - by default a client that connects to the database */
export async function openOnPostgres(
  clientOf = async ({ url }: PostgresBackend): Promise<Client> =>
    createClient({ databaseUrl: url }),
): Promise<Installation & { close(): Promise<void> }> {
  const backend = await openPostgresBackend();
  const client = await clientOf(backend);
  return {
    backend,
    connect: () => client,
    pause: () => sleep(10),
    letters: postgresInspection(backend.pool).letters,
    close: () => client.close().then(backend.close),
  };
}
