import pg from "pg";

/**
 * Identifies one run of one server with one copy of the schema. A timeline id is not enough, because a server restored
 * from a disk snapshot keeps its timeline.
 */
export const SERVER_IDENTITY = `concat(extract(epoch FROM pg_postmaster_start_time()), '/', to_regnamespace('sagascope')::oid)`;

/**
 * The name of a server parameter that does not exist. Reading it raises an error that contains this name, so the guard
 * can fail without needing a function in the schema.
 */
const CHANGED = "sagascope.server_was_restarted_or_replaced";

/**
 * Pins connections to the first server that any of them reached. After a failover or restore, ids, revisions and lease
 * tokens are reissued, so a statement built from earlier reads could match an unrelated row.
 */
export interface ServerPin {
  /**
   * Aborted when a connection reaches a server other than the pinned one, before that connection has run any statement.
   */
  readonly changed: AbortSignal;
  /**
   * An SQL expression for the connection to evaluate, which fails on any server but the pinned one.
   *
   * @param identity - the {@link SERVER_IDENTITY} that the connection read
   */
  guard(connection: pg.Connection, identity: string): string;
}

/** Create a pin that is not yet bound to a server. */
export function createServerPin(): ServerPin {
  const changed = new AbortController();
  let pinned: string | undefined;
  return {
    changed: changed.signal,
    guard(connection, identity) {
      pinned ??= identity;
      connection.prependListener("errorMessage", (error: pg.DatabaseError) => {
        if (error.code !== "42704" || !error.message.includes(CHANGED)) return;
        error.message = "the PostgreSQL server was restarted or replaced";
        changed.abort();
      });
      return `CASE WHEN ${SERVER_IDENTITY} <> ${pg.escapeLiteral(pinned)} THEN current_setting('${CHANGED}') END`;
    },
  };
}
