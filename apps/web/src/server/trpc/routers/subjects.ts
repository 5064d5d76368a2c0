import { diagnoseSubject } from "@sagascope/core/internal";
import { fromPg } from "@sagascope/core/postgres";
import { z } from "zod";
import { listTimeline } from "../../reads/subjects/list-timeline.ts";
import { readProcedure, router } from "../init.ts";

const subjectInput = z.object({ subject: z.string().min(1).max(2_048) });

/** One business key across all machines. */
export const subjectsRouter = router({
  /** Every machine's position, and the root cause. */
  diagnosis: readProcedure()
    .input(subjectInput)
    .query(({ ctx, input }) =>
      // Reads are shared only among callers with the same machines, so this may depend on them.
      diagnoseSubject(fromPg(ctx.pool), input.subject, {
        isPartial: ctx.actor.machines !== undefined,
      }),
    ),

  /** Its events, steps, failed attempts and dead letters in one sequence. */
  timeline: readProcedure()
    .input(subjectInput)
    .query(({ ctx, input }) => listTimeline(ctx.prisma, input.subject)),
});
