import { type Client, createClient } from "sagascope/client/postgres";

let client: Client | undefined;

/** The client is created on first use, because `next build` loads the routes without a DATABASE_URL. */
export function sagas(): Client {
  client ??= createClient({ databaseUrl: process.env.DATABASE_URL ?? "" });
  return client;
}
