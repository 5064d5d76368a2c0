import type { Client } from "sagascope";

/** Stands in for the card company's webhook, and for the shop's endpoint that receives it. */
export interface Webhook {
  /** Never rejects: a lost webhook only delays the saga until its next lookup. */
  deliver(order: string, key: string): Promise<void>;
  close(): Promise<void>;
}

/** Without a database, every webhook is lost. */
export function createWebhook(databaseUrl: string | undefined): Webhook {
  let client: Promise<Client> | undefined;
  return {
    async deliver(order, key) {
      if (!databaseUrl) return;
      // Imported at the first webhook, so that the simulator starts before the worker.
      client ??= import("sagascope/client/postgres").then(({ createClient }) =>
        createClient({ databaseUrl }),
      );
      try {
        // The webhook is only a hint. The saga asks the card company what has happened.
        await (await client).wake("purchase", order, { key });
      } catch (error) {
        console.error(`world: the webhook for ${order} was lost: ${error}`);
      }
    },
    close: async () => (await client)?.close(),
  };
}
