import { type InstanceParams, serveCancel } from "@/server/client-api/serve-client.ts";

export const dynamic = "force-dynamic";

export function POST(request: Request, { params }: InstanceParams): Promise<Response> {
  return serveCancel(request, params);
}
