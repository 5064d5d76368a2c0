import type { Sql } from "../sql.ts";

const LIST = `
  SELECT project, sink AS name, topic, array_agg(type ORDER BY type) AS types FROM sagascope.subscription
  WHERE kind = 'relay' GROUP BY project, sink, topic ORDER BY project, sink, topic`;

/** A relay as its project last declared it. */
export interface RelayView {
  readonly project: string;
  readonly name: string;
  readonly topic: string;
  /** The event types that the relay forwards; `*` means every type. */
  readonly types: readonly string[];
}

/** All declared relays, with or without a backlog. */
export function listRelays(sql: Sql): Promise<readonly RelayView[]> {
  return sql.query<RelayView>("list relays", LIST);
}
