import { setTimeout as delay } from "node:timers/promises";
import type { JsonValue } from "@sagascope/core";
import { InvalidConfigError, SagascopeError } from "@sagascope/core/errors";
import {
  appendAudit,
  clientOn,
  compileSchema,
  findCopiedMask,
  instanceTarget,
  type MachineStart,
  START_EVENT,
} from "@sagascope/core/internal";
import { mismatchWords } from "@sagascope/core/internal/examples";
import { parseExact } from "@sagascope/core/internal/json-text";
import { describeMask, findMasks } from "@sagascope/core/internal/masks";
import { fromPgPool } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";
import type pg from "pg";
import type { Actor } from "../access/actor.ts";
import { getStarts } from "../reads/machines/list-starts.ts";
import { WAIT_MS } from "./command-answer.ts";

/** The input of the start form. */
export interface StartOrder {
  readonly machineId: string;
  readonly subject: string;
  /** Together with `event`, selects one of the ways to start the machine (see `MachineStart`). */
  readonly takes: MachineStart["takes"];
  readonly event?: string | undefined;
  /** JSON text, so that long numbers keep their digits. */
  readonly data: string;
  readonly reason: string;
}

/** The result of a start. `pending` means that the start is stored but no worker has processed it yet. */
export type StartAnswer =
  | { readonly outcome: "invalid"; readonly field: "subject" | "data"; readonly problem: string }
  | { readonly outcome: "started" | "pending" }
  | { readonly outcome: "dead-letter"; readonly letterId: string };

const POLL_MS = 100;

class AlreadyKnown extends Error {}

/**
 * Start an instance as `client.start` does, in one transaction with its audit entry, and wait briefly for a worker. As with the
 * client API, the data is not audited.
 *
 * @throws {UnknownMachineError}
 * @throws {InvalidConfigError} if the machine cannot be started this way
 */
export async function startInstance(
  { prisma, pool }: { readonly prisma: PrismaClient; readonly pool: pg.Pool },
  actor: Actor,
  order: StartOrder,
): Promise<StartAnswer> {
  const { machineId, subject, takes, event, reason } = order;
  const starts = await getStarts(prisma, machineId);
  const start = starts.find((each) => each.takes === takes && each.event === event);
  if (!start) throw new InvalidConfigError("event", `does not start ${machineId}; reload the page`);
  const problem = dataProblem(start, order.data);
  if (problem !== undefined) return { outcome: "invalid", field: "data", problem };
  const data = takes === "nothing" ? undefined : parseExact(order.data);
  const masks = [...findMasks(subject, "subject"), ...findMasks(data, "data")];
  const { mask } = (await findCopiedMask(fromPgPool(pool), [{ masks, subjects: [subject] }])) ?? {};
  if (mask?.isCertain) {
    const field = mask.path === "subject" ? "subject" : "data";
    return { outcome: "invalid", field, problem: describeMask(mask) };
  }
  const failedBefore = await findFailure(prisma, order);
  try {
    await fromPgPool(pool).transaction("start instance", async (sql) => {
      const client = clientOn(sql, async () => ({ close: async () => {} }));
      const input = takes === "input" ? data : undefined;
      if ((await client.start(machineId, subject, input)).alreadyKnown) throw new AlreadyKnown();
      if (takes === "event" && event !== undefined)
        await client.send(machineId, subject, { ...(data as object), type: event });
      await appendAudit(sql, [
        {
          actor: actor.email,
          action: "start",
          target: instanceTarget({ machineId, subject }),
          reason,
          outcome: "accepted",
          detail: event === undefined ? {} : { event },
        },
      ]);
    });
  } catch (error) {
    const isConflict = error instanceof SagascopeError && error.code === "START_CONFLICT";
    if (!(error instanceof AlreadyKnown || isConflict)) throw error;
    const problem = `${machineId} already has an instance, or a pending start, for this subject`;
    return { outcome: "invalid", field: "subject", problem };
  }
  for (let waitedMs = 0; waitedMs < WAIT_MS; waitedMs += POLL_MS) {
    const where = { machineId, subject };
    if ((await prisma.instance.count({ where })) > 0) return { outcome: "started" };
    const letterId = await findFailure(prisma, order);
    if (letterId !== undefined && letterId !== failedBefore)
      return { outcome: "dead-letter", letterId };
    await delay(POLL_MS);
  }
  return { outcome: "pending" };
}

function dataProblem({ takes, schema }: MachineStart, text: string): string | undefined {
  if (takes === "nothing") return undefined;
  let data: JsonValue;
  try {
    data = JSON.parse(text) as JsonValue;
  } catch (error) {
    return `not valid JSON: ${(error as SyntaxError).message}`;
  }
  if (takes === "event") {
    if (typeof data !== "object" || data === null || Array.isArray(data))
      return "an event's data must be a JSON object";
    if (Object.hasOwn(data, "type"))
      return "a field named type would replace the event's name; send this event to the HTTP endpoint";
  }
  return schema && mismatchWords(compileSchema(schema)(data));
}

/** The id of the newest open dead letter for this subject's start event. */
async function findFailure(
  prisma: PrismaClient,
  { machineId, subject }: StartOrder,
): Promise<string | undefined> {
  const letter = await prisma.deadLetter.findFirst({
    where: { machineId, subject, eventType: START_EVENT, resolvedAt: null },
    orderBy: { lastSeenAt: "desc" },
    select: { id: true },
  });
  return letter?.id;
}
