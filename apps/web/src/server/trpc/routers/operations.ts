import { ambiguousCancelText } from "@sagascope/core/internal/words";
import { TRPCError } from "@trpc/server";
import { z } from "zod";
import { EVENT_BYTES_MAX } from "../../ingest/check-envelopes.ts";
import { getInstanceCommand, runInstanceCommand } from "../../operations/instance-command.ts";
import { startInstance } from "../../operations/start-instance.ts";
import { protectedProcedure, readProcedure, router } from "../init.ts";
import {
  id,
  name,
  noEffect,
  optionalAnswer,
  optionalReason,
  optionalSeen,
  reason,
} from "../input-schemas.ts";

const STEPS_MAX = 1_000;

const revision = z.int().min(1);

/**
 * The input common to all instance actions. The default is a dry run; a real run needs a reason, which the core package
 * checks.
 */
const orderInput = z.object({
  machineId: name,
  subject: name,
  dryRun: z.boolean().default(true),
  reason: optionalReason,
  /** The revision that the operator saw. The action is refused if the instance has changed since. */
  ifRevision: revision.optional(),
  seen: optionalSeen,
});

/**
 * Operator actions on an instance. The core package validates user-supplied JSON, so the same limits apply to every
 * client.
 */
export const operationsRouter = router({
  /** A command's status and report, and how its work has ended. */
  command: readProcedure()
    .input(z.object({ id }))
    .query(({ ctx, input }) => getInstanceCommand(ctx.pool, ctx.actor, input.id)),

  /**
   * Create an instance. If the data is invalid or the subject already exists, returns a result that names the offending
   * field instead of throwing.
   */
  start: protectedProcedure("operate")
    .input(
      z.object({
        machineId: name,
        subject: name,
        takes: z.enum(["input", "event", "nothing"]),
        event: name.optional(),
        data: z.string().max(EVENT_BYTES_MAX),
        reason,
      }),
    )
    .mutation(({ ctx, input }) => startInstance(ctx, ctx.actor, input)),

  /** Send an event to the instance. */
  send: protectedProcedure("operate")
    .input(orderInput.extend({ event: name, payload: z.unknown().optional() }))
    .mutation(({ ctx, input: { event, payload, ifRevision, ...order } }) =>
      runInstanceCommand(ctx, ctx.actor, {
        ...order,
        action: { kind: "send", event, payload: payload as never, ifRevision },
      }),
    ),

  /** Retry the work that failed. */
  resume: protectedProcedure("operate")
    .input(
      orderInput.extend({
        letterId: name.optional(),
        call: name.optional(),
        revision: revision.optional(),
        answer: noEffect,
      }),
    )
    .mutation(({ ctx, input: { letterId, call, revision: from, answer, ifRevision, ...order } }) =>
      runInstanceCommand(ctx, ctx.actor, {
        ...order,
        action: { kind: "resume", letterId, call, revision: from, answer, ifRevision },
      }),
    ),

  /** Complete the pending call with a given output, without calling the service. */
  skip: protectedProcedure("operate")
    .input(
      orderInput.extend({
        call: name.optional(),
        output: z.unknown().optional(),
        answer: optionalAnswer,
      }),
    )
    .mutation(({ ctx, input: { call, output, answer, ifRevision, ...order } }) =>
      runInstanceCommand(ctx, ctx.actor, {
        ...order,
        action: { kind: "skip", call, output: output as never, answer, ifRevision },
      }),
    ),

  /** Record that the effect of a ledger entry was undone by hand. */
  record: protectedProcedure("operate")
    .input(orderInput.extend({ entry: name, answer: z.literal("undone") }))
    .mutation(({ ctx, input: { entry, answer, ifRevision, ...order } }) =>
      runInstanceCommand(ctx, ctx.actor, {
        ...order,
        action: { kind: "record", entry, answer, ifRevision },
      }),
    ),

  /** End the backoff of the steps and calls that wait for their next attempt. */
  retry: protectedProcedure("operate")
    .input(orderInput)
    .mutation(({ ctx, input: { ifRevision, ...order } }) =>
      runInstanceCommand(ctx, ctx.actor, { ...order, action: { kind: "retry", ifRevision } }),
    ),

  /** Cancel the instance with compensation. */
  compensate: protectedProcedure("operate")
    .input(orderInput.extend({ abandonPivot: z.boolean().optional(), answer: optionalAnswer }))
    .mutation(({ ctx, input: { abandonPivot, answer, ifRevision, ...order } }) =>
      runInstanceCommand(ctx, ctx.actor, {
        ...order,
        action: { kind: "compensate", abandonPivot: abandonPivot || undefined, answer, ifRevision },
      }),
    ),

  /** Run the compensations of a completed saga. */
  undo: protectedProcedure("operate")
    .input(orderInput.extend({ force: z.boolean().optional() }))
    .mutation(({ ctx, input: { force, ifRevision, ...order } }) =>
      runInstanceCommand(ctx, ctx.actor, { ...order, action: { kind: "undo", force, ifRevision } }),
    ),

  /** Terminate the instance in its current state, without compensation. */
  terminate: protectedProcedure("operate")
    .input(orderInput)
    .mutation(({ ctx, input: { ifRevision, ...order } }) =>
      runInstanceCommand(ctx, ctx.actor, { ...order, action: { kind: "cancel", ifRevision } }),
    ),

  /** Always refused, with the choice between `compensate` and `terminate`. */
  cancel: protectedProcedure("operate").mutation(() => {
    throw new TRPCError({ code: "BAD_REQUEST", message: ambiguousCancelText("operations.") });
  }),

  /** Restore the instance to the state that it had after an earlier step. */
  rewind: protectedProcedure("operate")
    .input(orderInput.extend({ revision }))
    .mutation(({ ctx, input: { revision: to, ifRevision, ...order } }) =>
      runInstanceCommand(ctx, ctx.actor, {
        ...order,
        action: { kind: "rewind", revision: to, ifRevision },
      }),
    ),

  /** Run a failed saga again from its first step. */
  restart: protectedProcedure("operate")
    .input(
      orderInput.extend({
        repeat: z.array(name).max(STEPS_MAX).optional(),
        force: z.boolean().optional(),
      }),
    )
    .mutation(({ ctx, input: { repeat, force, ifRevision, ...order } }) =>
      runInstanceCommand(ctx, ctx.actor, {
        ...order,
        action: { kind: "restart", repeat, force, ifRevision },
      }),
    ),

  /** Move the instance to another version of its chart. */
  migrate: protectedProcedure("operate")
    .input(
      orderInput.extend({
        version: name.optional(),
        states: z.record(name, name).optional(),
        force: z.boolean().optional(),
      }),
    )
    .mutation(({ ctx, input: { version, states, force, ifRevision, ...order } }) =>
      runInstanceCommand(ctx, ctx.actor, {
        ...order,
        action: { kind: "migrate", version, states, force, ifRevision },
      }),
    ),
});
