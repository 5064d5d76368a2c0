import { type Client, createClient } from "sagascope/client/postgres";

// `next dev` runs a module again after an edit.
const shared = globalThis as { sagas?: Client };

/** The client is created on first use, because `next build` loads the routes without a DATABASE_URL. */
export function sagas(): Client {
  shared.sagas ??= createClient({ databaseUrl: process.env.DATABASE_URL ?? "" });
  return shared.sagas;
}
