import { serveViewerFile } from "@/server/documents/viewer-files.ts";

/** The script and stylesheet of the official AsyncAPI viewer. */
export async function GET(
  _request: Request,
  { params }: RouteContext<"/asyncapi-viewer/files/[file]">,
): Promise<Response> {
  return serveViewerFile((await params).file);
}
