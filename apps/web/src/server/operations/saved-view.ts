import { randomUUID } from "node:crypto";
import { SagascopeError } from "@sagascope/core/errors";
import { appendAudit } from "@sagascope/core/internal";
import { fromPrisma } from "@sagascope/core/postgres";
import type { Prisma, PrismaClient } from "@sagascope/database";
import { type Actor, mayDo } from "../access/actor.ts";
import type { ViewPage } from "../reads/views/list-views.ts";

const OWN_VIEWS_MAX = 100; // the most views per user and page

/** The view does not exist, or the user may not change it. */
export class SavedViewNotFoundError extends SagascopeError {
  readonly code = "SAVED_VIEW_NOT_FOUND";
  readonly fault = "caller";

  constructor(id: string) {
    super(`you have no saved view with the id '${id}'`);
  }
}

export class SavedViewRefusedError extends SagascopeError {
  readonly code = "SAVED_VIEW_REFUSED";
  readonly fault = "caller";
}

/** A view to save. Saving under an existing name replaces that view, unless `isNew` is set. */
export interface ViewInput {
  readonly page: ViewPage;
  readonly name: string;
  readonly query: string;
  readonly shared: boolean;
  readonly isNew?: boolean | undefined;
}

/**
 * Save a private or shared view. Saving a shared view is audited.
 *
 * @throws {SavedViewRefusedError} if a new view's name is taken, another user shares a view with that name, or the
 *   user has too many views
 */
export async function saveView(
  prisma: PrismaClient,
  actor: Actor,
  { page, name, query, shared, isNew }: ViewInput,
): Promise<{ readonly id: string }> {
  return prisma.$transaction(async (tx) => {
    const existing = await tx.savedView.findFirst({
      where: { page, name, shared, ...(shared ? {} : { ownerId: actor.id }) },
      select: { id: true, ownerId: true, query: true },
    });
    if (existing && !mayChange(actor, existing)) {
      throw new SavedViewRefusedError(
        `another user shares a view called '${name}': choose another name`,
      );
    }
    if (existing && isNew)
      throw new SavedViewRefusedError(
        `a view called '${name}' already exists: choose another name`,
      );
    if (!existing && !shared) await refuseTooMany(tx, actor, page);
    const owner = { ownerId: actor.id, ownerName: actor.name };
    const { id } = existing
      ? await tx.savedView.update({
          where: { id: existing.id },
          data: { query, updatedAt: new Date() },
          select: { id: true },
        })
      : await tx.savedView.create({
          data: { id: randomUUID(), page, name, query, shared, ...owner },
          select: { id: true },
        });
    if (shared) {
      await audit(
        tx,
        actor,
        existing ? "view.change" : "view.share",
        { page, name },
        { id, query },
      );
    }
    return { id };
  });
}

/**
 * Delete the user's own view, or any shared view if the user is an admin. Deleting a shared view is audited.
 *
 * @throws {SavedViewNotFoundError}
 */
export async function removeView(prisma: PrismaClient, actor: Actor, id: string): Promise<void> {
  await prisma.$transaction(async (tx) => {
    const view = await tx.savedView.findUnique({ where: { id } });
    if (!view || !(view.shared ? mayChange(actor, view) : view.ownerId === actor.id)) {
      throw new SavedViewNotFoundError(id);
    }
    await tx.savedView.delete({ where: { id } });
    if (view.shared) {
      const { page, name, query } = view;
      await audit(tx, actor, "view.unshare", { page, name }, { id, query });
    }
  });
}

function mayChange(actor: Actor, view: { readonly ownerId: string }): boolean {
  return view.ownerId === actor.id || mayDo(actor, "administer");
}

async function refuseTooMany(
  tx: Prisma.TransactionClient,
  actor: Actor,
  page: ViewPage,
): Promise<void> {
  const own = await tx.savedView.count({ where: { page, ownerId: actor.id, shared: false } });
  if (own < OWN_VIEWS_MAX) return;
  throw new SavedViewRefusedError(`you have ${own} views of this page: remove one first`);
}

function audit(
  tx: Prisma.TransactionClient,
  actor: Actor,
  action: string,
  view: { readonly page: string; readonly name: string },
  detail: { readonly id: string; readonly query: string },
): Promise<void> {
  const target = `view ${view.page}/${view.name}`;
  return appendAudit(fromPrisma(tx), [
    { actor: actor.email, action, target, outcome: "done", detail },
  ]);
}
