import { ErasedStartError } from "../../../client/errors.ts";
import type { StartStore } from "../../../client/start-store.ts";
import { directTopicOf } from "../../../projects/names.ts";
import { lookUpAndInsert } from "../outbox/publish-events.ts";
import type { Sql } from "../sql.ts";
import { knownSubjects } from "./known-subjects.ts";

/** What the start store shares with the rest of the client's store. */
interface ClientDatabase {
  /** The caller's transaction, if there is one, or else the pool. */
  connectionFor(machineId: string, transaction?: object): Promise<Sql>;
  /** @throws {UnknownMachineError} unless `on` sees the machine */
  findMachine(machineId: string, on: Sql): Promise<void>;
}

/** {@link StartStore} over PostgreSQL. */
export function postgresStartStore(sql: Sql, database: ClientDatabase): StartStore {
  const { isKnown, findFirstStart } = knownSubjects(sql);
  return {
    findFirstStart,

    async publishStart(key, envelope, transaction) {
      const wasKnown = transaction && (await isKnown(key, transaction));
      const on = await database.connectionFor(key.machineId, transaction);
      const events = [{ topic: directTopicOf(key.machineId), envelope }];
      const lookUp = transaction === undefined ? key : undefined;
      const published = await lookUpAndInsert(on, events, "received", lookUp);
      // No delivery means that the machine is unknown, or that this is a redelivery of an erased start.
      if (published.deliveries === 0) {
        await database.findMachine(key.machineId, on);
        throw new ErasedStartError(key.machineId);
      }
      return wasKnown ?? published.wasKnown === true;
    },
  };
}
