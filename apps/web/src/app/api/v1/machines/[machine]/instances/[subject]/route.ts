import { type InstanceParams, serveGet } from "@/server/client-api/serve-client.ts";

export const dynamic = "force-dynamic";

/** The state of an instance. */
export function GET(request: Request, { params }: InstanceParams): Promise<Response> {
  return serveGet(request, params);
}
