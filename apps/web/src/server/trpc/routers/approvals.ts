import {
  type ApprovalPermission,
  decideApproval,
  isApprovalRequired,
  listApprovals,
  setApprovalRequired,
} from "@sagascope/core/internal";
import { fromPg, fromPgPool } from "@sagascope/core/postgres";
import { z } from "zod";
import { mayDo } from "../../access/actor.ts";
import { protectedProcedure, router } from "../init.ts";
import { id, optionalReason } from "../input-schemas.ts";

const decisionInput = z.object({
  id,
  decision: z.enum(["approved", "rejected"]),
  reason: optionalReason,
});

function decide(permission: ApprovalPermission) {
  return protectedProcedure(permission)
    .input(decisionInput)
    .mutation(({ ctx: { pool, actor }, input }) =>
      decideApproval(fromPgPool(pool), {
        ...input,
        permission,
        actor: actor.email,
        account: actor,
      }),
    );
}

/**
 * Approval of jobs and erasures by a second person. Requests are not created here, but by the procedure that starts the
 * job or erasure.
 */
export const approvalsRouter = router({
  required: protectedProcedure("view").query(({ ctx }) => isApprovalRequired(fromPg(ctx.pool))),

  setRequired: protectedProcedure("administer")
    .input(z.object({ required: z.boolean() }))
    .mutation(({ ctx, input }) =>
      setApprovalRequired(fromPgPool(ctx.pool), input.required, ctx.actor.email),
    ),

  /** Requests that are neither used nor expired. */
  list: protectedProcedure("view").query(async ({ ctx: { pool, actor } }) => {
    const requests = await listApprovals(fromPg(pool), mayDo(actor, "erase"), actor.email);
    return requests.map(({ requesterIds, ...request }) => ({
      ...request,
      isOwn: requesterIds.includes(actor.id),
      isPermitted: mayDo(actor, request.permission),
    }));
  }),

  /** Approve or reject a request, with the permission that its action needs. */
  decideReplay: decide("replay"),
  decideResolve: decide("resolve"),
  decideOperate: decide("operate"),
  decideErase: decide("erase"),
});
