import type { IntakeStore } from "../../../ports/intake-store.ts";
import type { Sql } from "../sql.ts";
import { lookUpAndInsert } from "./publish-events.ts";

/** Stores broker messages the same way as events received over HTTP. */
export function postgresIntakeStore(sql: Sql): IntakeStore {
  return {
    receive: (events, storedAtMs) =>
      lookUpAndInsert(sql, events, "received", undefined, storedAtMs),
  };
}
