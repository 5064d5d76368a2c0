import { unnamedObservers } from "../../../choreography/unnamed-observers.ts";
import type { ProjectDefinition, ReceiverDefinition } from "../../../projects/project.ts";
import type { KnownServices } from "../../../projects/senders.ts";
import type { Sql } from "../sql.ts";
import type { Revision } from "./revisions.ts";

const SET_RECEIVERS =
  "UPDATE sagascope.project_revision SET receivers = $3::json WHERE project = $1 AND hash = $2";

const LIST_RECEIVERS = `
  SELECT receivers FROM sagascope.project_revision WHERE is_current AND receivers IS NOT NULL ORDER BY project`;

/** Store a project's receivers with its revision, whose hash covers them. */
export async function registerReceivers(
  sql: Sql,
  { project, hash }: Revision,
  { receivers = [] }: ProjectDefinition,
): Promise<void> {
  if (receivers.length === 0) return;
  const stored = receivers.map(({ name, topic, types, queue, group }) => ({
    name,
    topic,
    types,
    queue,
    group,
  }));
  await sql.query("register receivers", SET_RECEIVERS, [project, hash, JSON.stringify(stored)]);
}

/** The receivers of every project's current revision. */
export async function listReceivers(sql: Sql): Promise<readonly ReceiverDefinition[]> {
  const rows = await sql.query<{ readonly receivers: readonly ReceiverDefinition[] }>(
    "list receivers",
    LIST_RECEIVERS,
  );
  return rows.flatMap(({ receivers }) => receivers);
}

/** The names of the observers that name no real service. The receivers are read only if one may be among them. */
export async function listUnnamedSenders(
  sql: Sql,
  { observers, services = [] }: KnownServices,
): Promise<readonly string[]> {
  const namesOf = (all: readonly { readonly name: string }[]) => all.map(({ name }) => name);
  if (unnamedObservers(observers, namesOf(services)).length === 0) return [];
  const receivers = await listReceivers(sql);
  return namesOf(unnamedObservers(observers, namesOf([...services, ...receivers])));
}
