import { type InstanceParams, serveGet } from "@/server/client-api/serve-client.ts";

export const dynamic = "force-dynamic";

export function GET(request: Request, { params }: InstanceParams): Promise<Response> {
  return serveGet(request, params);
}
