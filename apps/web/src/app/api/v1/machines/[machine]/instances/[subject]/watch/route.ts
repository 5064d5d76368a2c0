import { type InstanceParams, serveWatch } from "@/server/client-api/serve-client.ts";

export const dynamic = "force-dynamic";

export function GET(request: Request, { params }: InstanceParams): Promise<Response> {
  return serveWatch(request, params);
}
