import { initTRPC, TRPCError } from "@trpc/server";
import { wire } from "@/trpc/wire.ts";
import { lacksPermissionText, mayDo } from "../access/actor.ts";
import { NotByMachineError, SecondFactorRequiredError } from "../access/errors.ts";
import {
  ACTIONS_BY_MACHINE,
  isWithinMachines,
  lacksMachineFilter,
} from "../access/machines-of-action.ts";
import { narrowDatabase } from "../access/narrow-database.ts";
import { narrowHub } from "../access/narrow-hub.ts";
import type { Permission } from "../access/permissions.ts";
import { auditRefusedUnseal } from "../operations/audit-refused-unseal.ts";
import type { Context } from "./context.ts";
import { reasonOf, toTRPCError } from "./error-mapping.ts";
import { findNul } from "./nul-in-input.ts";
import { readEveryMs } from "./read-pace.ts";

/** Who may call a procedure. A procedure without `access` is refused to everyone. */
interface Meta {
  /** `self` allows any signed-in user, for their own data only. */
  readonly access?: Permission | "self" | "anyone";
}

const PING_MS = 15_000; // the keep-alive interval; proxies drop a stream that is idle for 30 s or more
const STREAM_MAX_MS = 300_000; // a stream's maximum duration; the browser then reconnects, which rechecks its permissions
const SILENCE_MS = 35_000; // the browser reconnects after two missed pings

const t = initTRPC
  .context<Context>()
  .meta<Meta>()
  .create({
    transformer: wire,
    isDev: false, // no stack traces to browsers
    errorFormatter: ({ shape, error, ctx }) => ({
      ...shape,
      data: { ...shape.data, requestId: ctx?.requestId, reason: reasonOf(error) },
    }),
    sse: {
      maxDurationMs: STREAM_MAX_MS,
      ping: { enabled: true, intervalMs: PING_MS },
      client: { reconnectAfterInactivityMs: SILENCE_MS },
    },
  });

export const router = t.router;
export const createCallerFactory = t.createCallerFactory;

/**
 * The base of every procedure. It maps core's errors, so that procedures need no try blocks, and it is the single place
 * that enforces permissions and machine limits. On its own it refuses everyone; build on `protectedProcedure`,
 * `readProcedure` or `openProcedure`.
 */
export const guardedProcedure = t.procedure
  .use(async ({ ctx, meta, getRawInput, next }) => {
    const result = await next();
    if (result.ok) return result;
    const error = toTRPCError(result.error);
    if (meta?.access === "unseal" && ["FORBIDDEN", "UNAUTHORIZED"].includes(error.code))
      await auditRefusedUnseal(ctx, await getRawInput().catch(() => undefined), error.message);
    throw error;
  })
  .use(async ({ ctx, meta, path, type, getRawInput, next }) => {
    const access = meta?.access;
    if (access === "anyone") return next();
    const { actor } = ctx;
    if (!actor) throw new TRPCError({ code: "UNAUTHORIZED", message: "sign in first" });
    if (access === "self") return next();
    if (actor.mustEnrol) throw toTRPCError(asCause(new SecondFactorRequiredError()));
    if (access === undefined || !mayDo(actor, access)) {
      throw forbidden(lacksPermissionText(actor, access));
    }
    const { machines } = actor;
    if (machines === undefined) return next();
    if (type === "mutation") {
      const input = await getRawInput();
      if (await isWithinMachines(ctx, path, input, machines)) return next();
      const names = machines.join(", ");
      if (!ACTIONS_BY_MACHINE.has(path))
        throw forbidden(
          `the role '${actor.role}' is limited to ${names}, and this can affect other machines`,
        );
      const advice = lacksMachineFilter(path, input) ? "; filter by machine first" : "";
      throw forbidden(`the role '${actor.role}' may do this to ${names} only${advice}`);
    }
    // Refuse the audit log to machine-limited roles. A filtered hash chain cannot be verified, so showing it would be
    // misleading.
    if (access === "readAudit") throw toTRPCError(asCause(new NotByMachineError("the audit")));
    const hub = narrowHub(ctx.hub, machines);
    return next({ ctx: { ...narrowDatabase(ctx.pool, machines), hub } });
  })
  .use(async ({ getRawInput, next }) => {
    const field = findNul(await getRawInput());
    if (field === undefined) return next();
    throw new TRPCError({
      code: "BAD_REQUEST",
      message: `${field}: must not contain the NUL character`,
    });
  });

function forbidden(message: string): TRPCError {
  return new TRPCError({ code: "FORBIDDEN", message });
}

function asCause(cause: Error): TRPCError {
  return new TRPCError({ code: "FORBIDDEN", cause });
}

/** A procedure that needs no sign-in. `access.test.ts` lists them all. */
export const openProcedure = guardedProcedure.meta({ access: "anyone" });

/** A procedure for any signed-in user, about their own account. */
export const selfProcedure = protectedProcedure("self");

/** A procedure that requires a permission. `ctx.actor` is always defined. */
export function protectedProcedure(permission: Permission | "self") {
  return guardedProcedure.meta({ access: permission }).use(async ({ ctx, type, next }) => {
    if (!ctx.actor) throw new TRPCError({ code: "UNAUTHORIZED", message: "sign in first" });
    const result = await next({ ctx: { actor: ctx.actor } });
    // The caller's next read must see its change, and can arrive before the database's notification does.
    if (type === "mutation") ctx.reads.clear();
    return result;
  });
}

/**
 * A query whose result is the same for all authorized callers. Identical concurrent calls share one result, read at
 * most once per `readEveryMs`, so that database load does not grow with the number of browsers. A call right after a
 * change may wait for that interval.
 *
 * The procedure's resolver must not depend on `ctx.actor`. For a machine-limited role, `ctx.prisma` and `ctx.pool`
 * already hide other machines' rows.
 */
export function readProcedure(permission: Permission = "view") {
  return protectedProcedure(permission).use(async ({ ctx, path, getRawInput, next }) => {
    const input = wire.stringify(await getRawInput());
    const scope = JSON.stringify(ctx.actor.machines ?? "all"); // results are shared only among callers with the same machines
    return ctx.reads.share(`${scope} ${path} ${input}`, next, {
      everyMs: readEveryMs(path),
      isKept: (result) => result.ok,
    });
  });
}
