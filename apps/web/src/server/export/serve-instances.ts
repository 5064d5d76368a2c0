import { recordExport, withoutAddress } from "@sagascope/core/internal";
import { fromPgPool } from "@sagascope/core/postgres";
import { z } from "zod";
import { admitActor } from "../access/admit.ts";
import { narrowDatabase } from "../access/narrow-database.ts";
import { instanceFilterSchema } from "../reads/instances/instance-filter.ts";
import type { Context } from "../trpc/context.ts";
import { download } from "./download.ts";
import { exportInstances, isExportTruncated } from "./export-instances.ts";

const querySchema = instanceFilterSchema.extend({
  order: z.enum(["newest", "oldest"]).default("newest"),
  format: z.enum(["csv", "json"]),
});

/**
 * Download the instances that match the URL's filter, as the instance list shows them. Only the `attention` filter
 * limits the number of rows, to the list's scan limit. A truncated file has `part` in its name.
 */
export async function serveInstances(
  request: Request,
  { actor, prisma, pool, requestId }: Pick<Context, "actor" | "prisma" | "pool" | "requestId">,
): Promise<Response> {
  const entry = admitActor("/api/export/instances", actor);
  if (entry.kind === "refused") {
    return Response.json({ error: entry.message }, { status: entry.status });
  }
  const query = querySchema.safeParse(Object.fromEntries(new URL(request.url).searchParams));
  if (!query.success) {
    return Response.json({ error: z.prettifyError(query.error) }, { status: 400 });
  }
  const { format, order, ...filter } = query.data;
  const { machines } = entry.actor;
  const rows = machines === undefined ? prisma : narrowDatabase(pool, machines).prisma;
  const part = (await isExportTruncated(rows, filter)) ? "part-" : "";
  const detail = { format, filter: withoutAddress(filter), machines };
  await recordExport(fromPgPool(pool), { actor: entry.actor.email, what: "instances", detail });
  const pieces = exportInstances(rows, { filter, order, format });
  return download(pieces, { prefix: `instances-${part}`, format, requestId });
}
