import {
  ERASED_SUBJECTS_MAX,
  findErasure,
  planErasure,
  runErasure,
} from "@sagascope/core/internal";
import { fromPgPool } from "@sagascope/core/postgres";
import { z } from "zod";
import { findSealKeys } from "../../operations/unseal-original.ts";
import { protectedProcedure, router } from "../init.ts";
import { id, name, reason } from "../input-schemas.ts";

/** What to erase. Unknown fields are rejected, so that a mistyped option cannot silently change what is erased. */
const target = z.strictObject({
  subjects: z.array(name).max(ERASED_SUBJECTS_MAX).optional(),
  field: name.optional(),
  value: name.optional(),
  address: name.optional(),
  leaveOut: z.array(z.string().max(2_000)).max(ERASED_SUBJECTS_MAX).optional(),
  include: z.array(z.string().max(2_000)).max(ERASED_SUBJECTS_MAX).optional(),
  includeMentions: z.boolean().optional(),
  endRunning: z.boolean().optional(),
});

/** Erasure of one customer's data. Only mutations take a customer's name, so that the name never appears in a URL. */
export const erasureRouter = router({
  /** Find the data that would be erased, and freeze that set for `run`. */
  dryRun: protectedProcedure("erase")
    .input(target)
    .mutation(({ ctx, input }) =>
      planErasure(fromPgPool(ctx.pool), { ...input, actor: ctx.actor.email }, findSealKeys()),
    ),

  /** A dry run or a finished erasure; null for an unknown id. */
  get: protectedProcedure("erase")
    .input(z.object({ id }))
    .query(async ({ ctx, input }) => (await findErasure(fromPgPool(ctx.pool), input.id)) ?? null),

  /** Erase the data that a dry run found. */
  run: protectedProcedure("erase")
    .input(
      z.object({
        id,
        hash: z.string().length(64),
        reason,
        requestOnly: z.boolean().optional(),
      }),
    )
    .mutation(async ({ ctx, input }) => {
      const erasure = await runErasure(
        fromPgPool(ctx.pool),
        {
          ...input,
          actor: ctx.actor.email,
          account: ctx.actor,
        },
        findSealKeys(),
      );
      ctx.reads.clear();
      return erasure;
    }),
});
