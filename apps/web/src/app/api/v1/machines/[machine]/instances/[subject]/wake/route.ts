import { type InstanceParams, serveWake } from "@/server/client-api/serve-client.ts";

export const dynamic = "force-dynamic";

export function POST(request: Request, { params }: InstanceParams): Promise<Response> {
  return serveWake(request, params);
}
