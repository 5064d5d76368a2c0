import { findActor } from "@/server/auth/find-actor.ts";
import { database } from "@/server/database/database.ts";
import { serveViewer, versionIn } from "@/server/documents/viewer-frame.ts";
import { consoleUrl } from "@/server/env.ts";

const NOT_FOUND_TEXT = "There is nothing here.\n";

/** `/asyncapi-viewer/{kind}/{name}?version=`: the content of the viewer page's iframe. */
export async function GET(
  request: Request,
  { params }: RouteContext<"/asyncapi-viewer/[kind]/[name]">,
): Promise<Response> {
  const { kind, name } = await params;
  if (kind !== "machine" && kind !== "system" && kind !== "import") {
    return new Response(NOT_FOUND_TEXT, { status: 404 });
  }
  const key = { kind, name, documentId: versionIn(request.url) } as const;
  return serveViewer(
    { ...database(), consoleUrl: consoleUrl() },
    await findActor(request.headers),
    key,
  );
}
