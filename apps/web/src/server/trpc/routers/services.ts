import { listServices, pauseService, resumeService } from "@sagascope/core/internal";
import { fromPg, fromPgPool } from "@sagascope/core/postgres";
import { z } from "zod";
import { instantSchema } from "../../reads/instant-schema.ts";
import { protectedProcedure, readProcedure, router } from "../init.ts";
import { name, optionalReason, reason } from "../input-schemas.ts";

const serviceName = z.object({ name, project: name.optional() });

export const servicesRouter = router({
  /** The steps, services, named limits and relays, with their pauses, outages and waiting calls. */
  list: readProcedure().query(({ ctx }) => listServices(fromPg(ctx.pool))),

  /** Pause a service, or replace the reason and end of its pause. */
  pause: protectedProcedure("operate")
    .input(serviceName.extend({ reason, endsAt: instantSchema.optional() }))
    .mutation(({ ctx, input }) => {
      const endsAt = input.endsAt === undefined ? undefined : new Date(input.endsAt);
      return pauseService(fromPgPool(ctx.pool), { ...input, endsAt, actor: ctx.actor.email });
    }),

  /** End a service's pause. */
  resume: protectedProcedure("operate")
    .input(serviceName.extend({ reason: optionalReason }))
    .mutation(({ ctx, input }) =>
      resumeService(fromPgPool(ctx.pool), { ...input, actor: ctx.actor.email }),
    ),
});
