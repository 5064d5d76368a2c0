import { eq } from "drizzle-orm";
import { progressResponse } from "sagascope/client/postgres";
import { db, subscriptions } from "../../../../lib/db.ts";
import { sagas } from "../../../../lib/sagas.ts";

export async function GET(_request: Request, { params }: { params: Promise<{ id: string }> }) {
  const { id } = await params;
  // A watch would wait for an unknown id to start.
  if ((await db.$count(subscriptions, eq(subscriptions.id, id))) === 0)
    return Response.json({ error: "no such subscription" }, { status: 404 });
  return progressResponse(sagas().watch("subscription", id));
}
