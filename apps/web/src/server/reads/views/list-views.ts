import type { PrismaClient } from "@sagascope/database";
import { z } from "zod";
import type { Actor } from "../../access/actor.ts";

/** The pages whose filters can be saved as views. */
export const viewPageSchema = z.enum(["instances", "dead-letters"]);

export type ViewPage = z.infer<typeof viewPageSchema>;

/** A named, saved filter. */
export interface SavedView {
  readonly id: string;
  readonly name: string;
  /** The page's query string, without the question mark. */
  readonly query: string;
  /** Whether the view is visible to all users. */
  readonly shared: boolean;
  /** Whether the current user owns the view. */
  readonly own: boolean;
  readonly ownerName: string;
}

const VIEWS_MAX = 200;

/** The views that a user can see, and their total count. */
export interface SavedViews {
  readonly views: readonly SavedView[];
  readonly count: number;
}

/** A user's private and shared views of a page, by name, capped at `VIEWS_MAX`. */
export async function listViews(
  prisma: PrismaClient,
  actor: Pick<Actor, "id">,
  page: ViewPage,
): Promise<SavedViews> {
  const where = { page, OR: [{ shared: true }, { ownerId: actor.id }] };
  const found = await prisma.savedView.findMany({
    where,
    orderBy: [{ shared: "asc" }, { name: "asc" }],
    take: VIEWS_MAX + 1,
  });
  const views = found
    .slice(0, VIEWS_MAX)
    .map(({ id, name, query, shared, ownerId, ownerName }) => ({
      id,
      name,
      query,
      shared,
      ownerName,
      own: ownerId === actor.id,
    }));
  const count = found.length > VIEWS_MAX ? await prisma.savedView.count({ where }) : found.length;
  return { views, count };
}
