import { type InstanceParams, serveUndo } from "@/server/client-api/serve-client.ts";

export const dynamic = "force-dynamic";

export function POST(request: Request, { params }: InstanceParams): Promise<Response> {
  return serveUndo(request, params);
}
