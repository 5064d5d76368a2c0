/**
 * pg-transactional-outbox with its polling listener: 100 messages at a time, polling every 50 ms. Its poison message
 * protections, which cost one statement per message, are disabled. Messages are retained.
 *
 * Not provided in this setup: ordering per key (messages are marked `parallel`).
 */
import pg from "pg";
import outbox from "pg-transactional-outbox";
import type { OpenContender } from "../contenders/contender.ts";
import { contenderOfQueue, type Message } from "../contenders/message-queue.ts";

const HANDLER_CONNECTIONS_MAX = 16;
const SETTINGS = {
  dbSchema: "public",
  dbTable: "outbox",
  nextMessagesFunctionSchema: "public",
  nextMessagesFunctionName: "next_outbox_messages",
  nextMessagesBatchSize: 100,
  nextMessagesPollingIntervalInMs: 50,
  enableMaxAttemptsProtection: false,
  enablePoisonousMessageProtection: false,
};

const STORE = `
  INSERT INTO outbox (id, aggregate_type, aggregate_id, message_type, concurrency, payload)
  SELECT gen_random_uuid(), 'bench', message ->> 'key', 'take', 'parallel', message
  FROM jsonb_array_elements($1::jsonb) message`;
const FIND_WAITING = "SELECT 1 FROM outbox WHERE processed_at IS NULL LIMIT 1";

export const openContender: OpenContender = async ({ databaseUrl: connectionString }) => {
  const client = new pg.Client({ connectionString });
  await client.connect();
  await createTable(client);
  const fill = async (messages: readonly Message[]) => {
    await client.query(STORE, [JSON.stringify(messages)]);
  };
  const handlers: pg.PoolConfig = { connectionString, max: HANDLER_CONNECTIONS_MAX };
  let stop = async () => {};
  return contenderOfQueue({
    fill,
    send: (message) => fill([message]),
    async work(handler) {
      [stop] = outbox.initializePollingMessageListener(
        {
          outboxOrInbox: "outbox",
          dbListenerConfig: { connectionString },
          dbHandlerConfig: handlers,
          settings: SETTINGS,
        },
        { handle: async ({ payload }) => handler(payload as Message) },
        outbox.getDisabledLogger(),
      );
    },
    isEmpty: async () => (await client.query(FIND_WAITING)).rowCount === 0,
    async close() {
      await stop();
      await client.end();
    },
  });
};

async function createTable(client: pg.Client): Promise<void> {
  const setup = {
    outboxOrInbox: "outbox" as const,
    database: client.database ?? "",
    listenerRole: client.user ?? "",
    schema: SETTINGS.dbSchema,
    table: SETTINGS.dbTable,
    nextMessagesName: SETTINGS.nextMessagesFunctionName,
  };
  await client.query(outbox.DatabaseSetup.dropAndCreateTable(setup));
  await client.query(outbox.DatabaseSetup.createPollingFunction(setup));
  await client.query(outbox.DatabaseSetup.setupPollingIndexes(setup));
}
