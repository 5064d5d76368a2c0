import { clientOpenApi } from "@/server/client-api/openapi-document.ts";

export const dynamic = "force-dynamic";

/** The OpenAPI document of the client API. It is the same in every installation. */
export function GET(): Response {
  return Response.json(clientOpenApi());
}
