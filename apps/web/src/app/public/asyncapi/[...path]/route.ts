import { database } from "@/server/database/database.ts";
import { servePublicSite } from "@/server/documents/public-site.ts";
import { consoleUrl } from "@/server/env.ts";

/** `/public/asyncapi/index.html` and the pages that it links to. Needs no sign-in. */
export async function GET(
  _request: Request,
  { params }: RouteContext<"/public/asyncapi/[...path]">,
): Promise<Response> {
  return servePublicSite(database().pool, (await params).path, consoleUrl());
}
