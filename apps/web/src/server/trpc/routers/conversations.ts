import { z } from "zod";
import { getConversation } from "../../reads/conversations/get-conversation.ts";
import { getSkeleton } from "../../reads/conversations/get-skeleton.ts";
import { listConversations } from "../../reads/conversations/list-conversations.ts";
import {
  ACTIVITY_ENVELOPES_MAX,
  listEnvelopeActivity,
} from "../../reads/conversations/list-envelope-activity.ts";
import { readProcedure, router } from "../init.ts";

const correlationId = z.string().min(1).max(1_024);
const name = z.string().min(1).max(2_048).optional();
const story = z.object({ subject: name, machineId: name }).optional();
/** An envelope's position. At most 18 digits, so that it fits a bigint. */
const seq = z.string().regex(/^\d{1,18}$/, "must be a position: digits, at most 18");

export const conversationsRouter = router({
  list: readProcedure().query(({ ctx }) => listConversations(ctx.prisma)),

  /** A conversation's summary, pending deliveries and dead letters, without its envelopes. */
  get: readProcedure()
    .input(z.object({ correlationId, story }))
    .query(({ ctx, input }) => getConversation(ctx.prisma, input.correlationId, input.story)),

  /** A page of the metadata of a conversation's envelopes, after a position. */
  skeleton: readProcedure()
    .input(z.object({ correlationId, story, after: seq }))
    .query(({ ctx, input }) => getSkeleton(ctx, input)),

  /** The steps, calls and timers caused by the given envelopes. The page requests only the envelopes that it draws. */
  deeds: readProcedure()
    .input(
      z.object({
        correlationId: correlationId.optional(),
        seqs: z.array(seq).min(1).max(ACTIVITY_ENVELOPES_MAX),
      }),
    )
    .query(({ ctx, input }) => listEnvelopeActivity(ctx.prisma, input)),
});
