import { serveLetters } from "@/server/export/serve-letters.ts";
import { createContext } from "@/server/trpc/context.ts";

export const dynamic = "force-dynamic";

/** `/api/export/dead-letters?format=csv|json&…`, with the filters of the page. */
export async function GET(request: Request): Promise<Response> {
  return serveLetters(request, await createContext(request));
}
