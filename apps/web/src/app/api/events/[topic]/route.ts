import { env } from "@/server/env.ts";
import { serveEvents } from "@/server/ingest/serve-events.ts";
import { serveHandshake } from "@/server/ingest/serve-handshake.ts";

export const dynamic = "force-dynamic";

/** Answers the CloudEvents webhook handshake. */
export function OPTIONS(request: Request): Response {
  return serveHandshake(request, env().SAGASCOPE_INGEST_PER_MINUTE);
}

/** Accepts a single CloudEvent or a batch. */
export async function POST(
  request: Request,
  { params }: { readonly params: Promise<{ readonly topic: string }> },
): Promise<Response> {
  const { topic } = await params;
  return serveEvents(request, topic);
}
